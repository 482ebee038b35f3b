# One journey in three protocols: log in by HTTP, order over a WebSocket with the token, look the order up in PostgreSQL.
#   DB_PASSWORD=… vajra run examples/protocols/journey.yaml -e SERVER=http://127.0.0.1:8080 -e DB=postgres://127.0.0.1:5432/shop
name: journey
env: ["SERVER=http://127.0.0.1:8080", "DB=postgres://127.0.0.1:5432/shop"]
target: "{{env.SERVER}}"
variables: { buyer: "buyer {{iteration}}", product: "{{random(1,100)}}" }
scenarios:
  - name: buyers
    load: { rate: 30/s, duration: 3s }
    steps:
      - name: log in
        http: { method: POST, url: /login, json: { user: "{{buyer}}" } }
        extract: { token: "json:$.token" }
      - name: connect
        websocket: { connect: /live, headers: { authorization: "Bearer {{token}}" } }
      - name: order
        websocket:
          send: { type: order, product: "{{json:product}}" }
          receive: { json: { $.type: placed } }
        extract: { order: "json:$.id" }
      - name: look up
        sql:
          url: "{{env.DB}}"
          auth: { basic: { username: shop, password: "env:DB_PASSWORD" } }
          query: SELECT buyer, product FROM orders WHERE id = $1
          parameters: ["{{order}}"]
        expect: { json: { "$.rows[0].buyer": "{{buyer}}", "$.rows[0].product": "{{product}}" } }
thresholds:
  failed: ["rate==0"]
