# HTTP/2: without TLS (h2c), as TLS agrees, and with a connection for each visitor.
#   vajra run examples/protocols/http2.yaml -e PLAIN=http://127.0.0.1:8080 -e SECURE=https://127.0.0.1:8443
name: http2
env: ["PLAIN=http://127.0.0.1:8080", "SECURE=https://127.0.0.1:8443"]
scenarios:
  - name: services
    load: { rate: 300/s, duration: 3s }
    http: { url: "{{env.PLAIN}}/products/{{iteration}}", version: 2, streams: 32 }
  - name: visitors
    load: { rate: 20/s, duration: 3s }
    connections: perIteration
    tls: { insecure: true }
    steps:
      - http: { url: "{{env.SECURE}}/login", version: auto, redirects: 1 }
        extract: { protocol: "json:$.protocol" }
        expect: { json: { $.protocol: HTTP/2.0, $.session: ann } }
      - http: { method: POST, url: "{{env.SECURE}}/orders", version: auto, json: { by: "{{protocol}}" } }
thresholds:
  failed: ["rate==0"]
