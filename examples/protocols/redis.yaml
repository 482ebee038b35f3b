# Redis: single commands, a pipeline, a transaction, and the time from publishing to receiving.
#   vajra run examples/protocols/redis.yaml -e REDIS=redis://127.0.0.1:6379
name: redis
env: ["REDIS=redis://127.0.0.1:6379"]
auth: { basic: { username: default, password: "env:REDIS_PASSWORD" } }
x-cache: &cache { url: "{{env.REDIS}}" }
scenarios:
  - name: sessions
    load: { rate: 200/s, duration: 3s }
    steps:
      - redis: { <<: *cache, command: [SET, "session:{{iteration}}", { user: "u{{iteration}}" }, EX, 60] }
      - redis: { <<: *cache, command: "GET session:{{iteration}}" }
        expect: { json: { $.user: "u{{iteration}}" } }
      - redis: { <<: *cache, pipeline: [INCR visits, "SADD seen u{{iteration}}"] }
      - redis: { <<: *cache, transaction: [DECR stock, "RPUSH orders {{iteration}}"] }
  - name: news
    load: { rate: 20/s, duration: 3s }
    steps:
      - redis: { <<: *cache, subscribe: "news:{{iteration}}" }
      - redis: { <<: *cache, command: "PUBLISH news:{{iteration}} hello" }
      - redis: { <<: *cache, receive: 1 }
        expect: { body: hello }
thresholds:
  failed: ["rate==0"]
