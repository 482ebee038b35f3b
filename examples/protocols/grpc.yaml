# gRPC: a unary call, and streams from the server, from the client and both ways.
#   vajra run examples/protocols/grpc.yaml -e GRPC=grpc://127.0.0.1:50051
name: grpc
env: ["GRPC=grpc://127.0.0.1:50051"]
x-shop: &shop
  url: "{{env.GRPC}}"
  proto: [{ file: grpc/shop/v1/shop.proto }, { file: grpc/shop/v1/money.proto }]
scenarios:
  - name: buying
    load: { rate: 100/s, duration: 3s }
    steps:
      - grpc: { <<: *shop, method: shop.v1.Shop/GetProduct, message: { productId: "{{random(1,1000)}}" } }
        extract: { product: "json:$.productId" }
        expect: { json: { $.price.currencyCode: EUR } }
      - name: sold out
        grpc: { <<: *shop, method: shop.v1.Shop/GetProduct, message: { productId: 0 } }
        expect: { status: NOT_FOUND }
      - grpc:
          <<: *shop
          method: shop.v1.Shop/FillCart
          messages: [{ productId: "{{product}}", quantity: 2 }, { productId: 7, quantity: 1 }]
        expect: { json: { $.items: 3 } }
  - name: asking
    load: { rate: 20/s, duration: 3s }
    steps:
      - grpc: { <<: *shop, method: shop.v1.Shop/WatchPrice, message: { productId: 7 }, stop: { messages: 5 } }
        expect: { json: { $.count: 5 } }
      # Without `proto` the server is asked for its types.
      - grpc:
          url: "{{env.GRPC}}"
          method: shop.v1.Shop/Chat
          message: { text: "hello from {{iteration}}" }
          repeat: 3
          awaitReply: true
        expect: { json: { $.last.text: "you said: hello from {{iteration}}" } }
thresholds:
  failed: ["rate==0"]
