// A server of grpc-go for the tests. It compiles the .proto files that it is given when it starts, so that no generated
// code has to be kept, and Go's own JSON mapping says what a message means.
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"flag"
	"log"
	"net"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/bufbuild/protocompile"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	_ "google.golang.org/grpc/encoding/gzip"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/reflection"
	"google.golang.org/grpc/reflection/grpc_reflection_v1"
	"google.golang.org/grpc/reflection/grpc_reflection_v1alpha"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"
)

var (
	listen   = flag.String("listen", "", "address")
	counting = flag.String("counts", "", "address at which the counters are told, by plain HTTP")
	imports  = flag.String("imports", ".", "folders of the .proto files, with commas between them")
	reflects = flag.String("reflection", "v1", "v1, v1alpha or none")
	cert     = flag.String("cert", "", "file of the certificate, for TLS")
	key      = flag.String("key", "", "file of its key")
	clients  = flag.String("clients", "", "file of the authority whose certificates clients have to show")
	token    = flag.String("authorization", "", "what every call has to have")
	streams  = flag.Uint("streams", 0, "most calls at once on a connection")
	age      = flag.Duration("age", 0, "after which a connection is told to go away")
	setFile  = flag.String("set", "", "file to write a descriptor set to")
)

var (
	files = new(protoregistry.Files)
	types = dynamicpb.NewTypes(files)
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	flag.Parse()
	server := grpc.NewServer(options()...)
	source := &protocompile.SourceResolver{ImportPaths: strings.Split(*imports, ",")}
	compiler := protocompile.Compiler{Resolver: protocompile.WithStandardImports(source)}
	set := new(descriptorpb.FileDescriptorSet)
	for _, file := range must(compiler.Compile(context.Background(), flag.Args()...)) {
		register(file, set)
		for i := range file.Services().Len() {
			server.RegisterService(serviceOf(file.Services().Get(i)), nil)
		}
	}
	if *setFile != "" {
		must(0, os.WriteFile(*setFile, must(proto.Marshal(set)), 0o644))
	}
	known := reflection.ServerOptions{Services: server, DescriptorResolver: files}
	switch *reflects {
	case "v1":
		grpc_reflection_v1.RegisterServerReflectionServer(server, reflection.NewServerV1(known))
	case "v1alpha":
		grpc_reflection_v1alpha.RegisterServerReflectionServer(server, reflection.NewServer(known))
	}
	go http.Serve(must(net.Listen("tcp", *counting)), http.HandlerFunc(tellCounts))
	log.Fatal(server.Serve(must(net.Listen("tcp", *listen))))
}

func register(file protoreflect.FileDescriptor, set *descriptorpb.FileDescriptorSet) {
	if _, err := files.FindFileByPath(file.Path()); err == nil {
		return
	}
	for i := range file.Imports().Len() {
		register(file.Imports().Get(i).FileDescriptor, set)
	}
	must(0, files.RegisterFile(file))
	set.File = append(set.File, protodesc.ToFileDescriptorProto(file))
}

func options() []grpc.ServerOption {
	all := []grpc.ServerOption{grpc.StreamInterceptor(authorise), grpc.MaxRecvMsgSize(16 << 20)}
	if *streams > 0 {
		all = append(all, grpc.MaxConcurrentStreams(uint32(*streams)))
	}
	if *age > 0 {
		all = append(all, grpc.KeepaliveParams(keepalive.ServerParameters{MaxConnectionAge: *age, MaxConnectionAgeGrace: time.Minute}))
	}
	if *cert == "" {
		return all
	}
	config := &tls.Config{Certificates: []tls.Certificate{must(tls.LoadX509KeyPair(*cert, *key))}}
	if *clients != "" {
		config.ClientAuth, config.ClientCAs = tls.RequireAndVerifyClientCert, x509.NewCertPool()
		config.ClientCAs.AppendCertsFromPEM(must(os.ReadFile(*clients)))
	}
	return append(all, grpc.Creds(credentials.NewTLS(config)))
}

func refusal(stream grpc.ServerStream) error {
	if strings.Join(metadata.ValueFromIncomingContext(stream.Context(), "authorization"), "") != *token && *token != "" {
		return status.Error(codes.Unauthenticated, "who are you?")
	}
	return nil
}

// authorise guards reflection too. Unary methods do not come by here.
func authorise(server any, stream grpc.ServerStream, _ *grpc.StreamServerInfo, handler grpc.StreamHandler) error {
	if err := refusal(stream); err != nil {
		return err
	}
	return handler(server, stream)
}

func serviceOf(service protoreflect.ServiceDescriptor) *grpc.ServiceDesc {
	described := &grpc.ServiceDesc{ServiceName: string(service.FullName())}
	for i := range service.Methods().Len() {
		method := service.Methods().Get(i)
		name := string(method.Name())
		described.Streams = append(described.Streams, grpc.StreamDesc{
			StreamName:    name,
			ClientStreams: method.IsStreamingClient(),
			ServerStreams: method.IsStreamingServer(),
			Handler: func(_ any, stream grpc.ServerStream) error {
				if err := refusal(stream); err != nil {
					return err
				}
				count(name)
				defer count(name + " ended")
				return methods[name](call{stream, method})
			},
		})
	}
	return described
}
