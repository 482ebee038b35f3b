# PostgreSQL: orders are placed in a transaction and read back, beside users who browse. It makes two tables, and drops them.
#   DB_PASSWORD=… vajra run examples/protocols/postgres.yaml -e DB=postgres://127.0.0.1:5432/shop
name: postgres
env: ["DB=postgres://127.0.0.1:5432/shop"]
auth: { basic: { username: shop, password: "env:DB_PASSWORD" } }
x-db: &db { url: "{{env.DB}}", pool: 4 }
variables: { product: "{{random(1,100)}}" }
setup:
  - sql:
      <<: *db
      transaction:
        - CREATE TABLE demo_stock AS SELECT id, 1000000 AS amount FROM generate_series(1, 100) AS id
        - CREATE TABLE demo_orders (id bigserial PRIMARY KEY, product int, total numeric(10, 2))
scenarios:
  - name: buyers
    load: { rate: 100/s, duration: 3s }
    steps:
      - name: order
        sql:
          <<: *db
          isolation: read committed
          transaction:
            - query: UPDATE demo_stock SET amount = amount - 1 WHERE id = $1
              parameters: ["{{product}}"]
            - query: INSERT INTO demo_orders (product, total) VALUES ($1, $2) RETURNING id
              parameters: ["{{product}}", "19.90"]
        expect: { json: { "$.results[0].affectedRows": 1 } }
        extract: { order: "json:$.results[1].rows[0].id" }
      - name: read back
        sql: { <<: *db, query: "SELECT product, total FROM demo_orders WHERE id = $1", parameters: ["{{order}}"] }
        expect: { json: { "$.rows[0].product": "{{product}}", "$.rows[0].total": "19.90" } }
  - name: browsers
    load: { users: 6, duration: 3s, thinkTime: 20ms }
    sql: { <<: *db, pool: user, query: "SELECT id, amount FROM demo_stock ORDER BY id LIMIT $1", parameters: [20] }
teardown:
  - sql: { <<: *db, query: "DROP TABLE demo_stock, demo_orders" }
thresholds:
  failed: ["rate==0"]
  "measure:sql_rows": ["max<=20"]
