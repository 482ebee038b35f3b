# Kafka: orders are produced, and a consumer group of all load threads takes them as they come.
# The topic `orders` has to be there, with a partition for each load thread at least.
#   vajra run examples/protocols/kafka.yaml -e KAFKA=kafka://127.0.0.1:9092
name: kafka
env: ["KAFKA=kafka://127.0.0.1:9092"]
auth: { basic: { username: alice, password: "env:KAFKA_PASSWORD" } }
x-cluster: &cluster { url: "{{env.KAFKA}}", mechanism: scram-sha-512 }
scenarios:
  - name: order
    load: { rate: 200/s, duration: 3s }
    kafka:
      <<: *cluster
      produce: orders
      key: "customer-{{iteration}}"
      json: { order: "{{json:iteration}}", items: [tea, cups] }
      headers: { source: "{{node}}" }
      compression: lz4
      gather: 5ms
    expect: { json: { $.topic: orders } }
  - name: ship
    load: { users: 12, duration: 8s }
    kafka: { <<: *cluster, consume: orders, count: 50, wait: 1s, allowEmpty: true }
thresholds:
  failed: ["rate==0"]
  "measure:kafka_age": ["p(95)<20s"]
