# Server-sent events: the answer of a language model, and a stream that is left and resumed.
#   vajra run examples/protocols/events.yaml -e SERVER=http://127.0.0.1:8080
name: events
env: ["SERVER=http://127.0.0.1:8080"]
target: "{{env.SERVER}}"
scenarios:
  - name: completion
    load: { rate: 30/s, duration: 3s }
    events:
      url: /completions
      json: { prompt: "tell me story {{iteration}}", stream: true }
      receive: "[DONE]"
    expect: { json: { $.first.data.delta: tell, $.count: 5 } }
  - name: ticks
    load: { rate: 20/s, duration: 3s }
    steps:
      - name: begin
        events: { url: "/ticks?of={{iteration}}&n=3&every=5ms" }
        extract: { last: "json:$.lastId" }
      - name: resume
        events: { url: "/ticks?of={{iteration}}&n=8&cut=3", lastEventId: "{{last}}", count: 5, reconnect: 2 }
        expect: { json: { $.last.data.n: 8 } }
thresholds:
  failed: ["rate==0"]
  measure:time_to_first_event: ["p(95)<10s"]
