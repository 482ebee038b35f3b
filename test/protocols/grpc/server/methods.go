package main

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/emptypb"
)

var (
	lock   sync.Mutex
	counts = map[string]int{}
)

func count(name string) {
	lock.Lock()
	defer lock.Unlock()
	counts[name]++
}

// tellCounts answers with calls and messages by method.
func tellCounts(out http.ResponseWriter, _ *http.Request) {
	lock.Lock()
	defer lock.Unlock()
	must(0, json.NewEncoder(out).Encode(counts))
}

type object = map[string]any

type message struct{ *dynamicpb.Message }

func (m message) field(name protoreflect.Name) protoreflect.Value {
	return m.Get(m.Descriptor().Fields().ByName(name))
}

type call struct {
	grpc.ServerStream
	method protoreflect.MethodDescriptor
}

// each hands on the messages of the client: all of a stream, or the only one.
func (c call) each(take func(message) error) error {
	for {
		in := dynamicpb.NewMessage(c.method.Input())
		if err := c.RecvMsg(in); err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		count(string(c.method.Name()) + " in")
		if err := take(message{in}); err != nil || !c.method.IsStreamingClient() {
			return err
		}
	}
}

func (c call) output(fields object) proto.Message {
	out := dynamicpb.NewMessage(c.method.Output())
	must(0, protojson.Unmarshal(must(json.Marshal(fields)), out))
	return out
}

func (c call) send(fields object) error {
	return c.sendMessage(c.output(fields))
}

func (c call) sendMessage(out any) error {
	count(string(c.method.Name()) + " out")
	return c.SendMsg(out)
}

// Products by their ids, encoded: benchmarks are not to wait for JSON and for dynamic messages.
var products sync.Map

// seen is the metadata of the call, with what is left of its deadline, and where it comes from.
func (c call) seen() map[string]string {
	from, _ := peer.FromContext(c.Context())
	seen := map[string]string{"peer": from.Addr.String()}
	given, _ := metadata.FromIncomingContext(c.Context())
	for name, values := range given {
		if seen[name] = strings.Join(values, "|"); strings.HasSuffix(name, "-bin") {
			seen[name] = fmt.Sprintf("%x", seen[name])
		}
	}
	if deadline, ok := c.Context().Deadline(); ok {
		seen["left"] = fmt.Sprint(time.Until(deadline).Milliseconds())
	}
	return seen
}

// obey sends so many replies to an order, and ends with the status that it asks for.
func (c call) obey(order message, replies int64) error {
	if order.field("gzip").Bool() {
		must(0, grpc.SetSendCompressor(c.Context(), "gzip"))
	}
	text := order.field("text").String() + strings.Repeat("x", int(order.field("padding").Int()))
	for number := int64(0); number != replies; number++ {
		select {
		case <-time.After(time.Duration(order.field("sleep_ms").Int()) * time.Millisecond):
		case <-c.Context().Done():
			return status.FromContextError(c.Context().Err()).Err()
		}
		reply := object{"text": text, "number": number}
		if c.method.Name() == "Unary" {
			reply["metadata"] = c.seen()
		}
		if err := c.send(reply); err != nil {
			return err
		}
	}
	if code := codes.Code(order.field("code").Int()); code != codes.OK {
		return must(status.New(code, text).WithDetails(durationpb.New(time.Second))).Err()
	}
	return nil
}

func stream(c call) error {
	return c.each(func(order message) error { return c.obey(order, order.field("replies").Int()) })
}

func mirror(c call) error {
	return c.each(func(in message) error { return c.SendMsg(in.Message) })
}

var methods = map[string]func(call) error{
	"Unary": func(c call) error {
		c.SetTrailer(metadata.Pairs("x-trailer", "last", "x-trailer-bin", "\x00\xff"))
		return c.each(func(order message) error {
			if order.field("code").Int() != 0 {
				return c.obey(order, 0)
			}
			must(0, c.SetHeader(metadata.Pairs("x-header", "first")))
			return c.obey(order, 1)
		})
	},
	"Down": stream,
	"Both": stream,
	"Up": func(c call) error {
		var texts []string
		err := c.each(func(order message) error {
			texts = append(texts, order.field("text").String())
			return c.obey(order, 0)
		})
		if err != nil {
			return err
		}
		text := strings.Join(texts, " ")
		return c.send(object{"text": text[:min(len(text), 100)], "number": len(texts)})
	},
	"Mirror":  mirror,
	"Nothing": mirror,
	"Wrapped": mirror,
	"Describe": func(c call) error {
		return c.each(func(in message) error {
			return c.send(object{"text": string(must(protojson.MarshalOptions{Resolver: types, EmitDefaultValues: true}.Marshal(in.Message)))})
		})
	},

	"GetProduct": func(c call) error {
		return c.each(func(in message) error {
			id := in.field("product_id").Int()
			if id < 1 || id > 1000 {
				return status.Errorf(codes.NotFound, "there is no product %d", id)
			}
			product, known := products.Load(id)
			if !known {
				price := object{"currencyCode": "EUR", "cents": 100 * id}
				fields := object{"productId": id, "name": "Lamp", "price": price, "listedAt": "2024-05-01T12:00:00Z"}
				encoded := new(emptypb.Empty)
				encoded.ProtoReflect().SetUnknown(must(proto.Marshal(c.output(fields))))
				product = encoded
				products.Store(id, product)
			}
			return c.sendMessage(product)
		})
	},
	"WatchPrice": func(c call) error {
		return c.each(func(message) error {
			for cents := 100; ; cents++ {
				if err := c.send(object{"currencyCode": "EUR", "cents": cents}); err != nil {
					return err
				}
				time.Sleep(5 * time.Millisecond)
			}
		})
	},
	"FillCart": func(c call) error {
		var items int64
		if err := c.each(func(in message) error { items += in.field("quantity").Int(); return nil }); err != nil {
			return err
		}
		return c.send(object{"items": items})
	},
	"Chat": func(c call) error {
		return c.each(func(in message) error { return c.send(object{"text": "you said: " + in.field("text").String()}) })
	},
}
