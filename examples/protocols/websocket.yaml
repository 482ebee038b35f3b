# WebSockets: a journey that logs in by HTTP and then talks, and single messages over connections that are kept.
#   vajra run examples/protocols/websocket.yaml -e SERVER=http://127.0.0.1:8080
name: websocket
env: ["SERVER=http://127.0.0.1:8080"]
target: "{{env.SERVER}}"
variables: { id: "{{uuid}}" }
scenarios:
  - name: chat
    load: { rate: 30/s, duration: 3s }
    cookies: true
    steps:
      - http: POST /login
        extract: { token: "json:$.token" }
      - name: connect
        websocket: { connect: /members/chat, protocols: [chat], headers: { authorization: "Bearer {{token}}" } }
      - websocket: { receive: welcome }
      - name: order
        websocket:
          send: { type: order, id: "{{id}}" }
          receive: { json: { $.request.id: "{{id}}" } }
        expect: { json: { $.type: answer } }
      - websocket: ping
      - websocket: { wait: 100ms }
      - websocket: close
        expect: { json: { $.code: 1000 } }
  - name: echo
    load: { rate: 300/s, duration: 3s }
    websocket: { url: /echo, compression: true, send: "hello {{iteration}}", receive: true }
    expect: { body: { equals: "hello {{iteration}}" } }
thresholds:
  failed: ["rate==0"]
