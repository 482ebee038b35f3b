# MySQL or MariaDB: an order is placed, paid in a transaction, and read back, beside users who browse.
# It makes two tables, and drops them.
#   DB_PASSWORD=… vajra run examples/protocols/mysql.yaml -e DB=mysql://127.0.0.1:3306/shop
name: mysql
env: ["DB=mysql://127.0.0.1:3306/shop"]
auth: { basic: { username: shop, password: "env:DB_PASSWORD" } }
x-db: &db { url: "{{env.DB}}", pool: 4 }
setup:
  - sql: { <<: *db, query: "CREATE TABLE demo_orders (id serial, buyer text, state text)" }
  - sql: { <<: *db, query: "CREATE TABLE demo_payments (id bigint PRIMARY KEY, total decimal(10, 2))" }
scenarios:
  - name: buyers
    load: { rate: 100/s, duration: 3s }
    steps:
      - name: order
        sql:
          <<: *db
          query: INSERT INTO demo_orders (buyer, state) VALUES (?, 'open')
          parameters: ["buyer {{iteration}}"]
        extract: { order: "json:$.insertId" }
      - name: pay
        sql:
          <<: *db
          transaction:
            - { query: "INSERT INTO demo_payments VALUES (?, ?)", parameters: ["{{order}}", "19.90"] }
            - { query: "UPDATE demo_orders SET state = 'paid' WHERE id = ?", parameters: ["{{order}}"] }
        expect: { json: { "$.results[1].affectedRows": 1 } }
      - name: read back
        sql: { <<: *db, query: "SELECT buyer, state FROM demo_orders WHERE id = ?", parameters: ["{{order}}"] }
        expect: { json: { "$.rows[0].buyer": "buyer {{iteration}}", "$.rows[0].state": paid } }
  - name: browsers
    load: { users: 6, duration: 3s, thinkTime: 20ms }
    sql: { <<: *db, pool: user, query: "SELECT * FROM demo_orders ORDER BY id DESC LIMIT ?", parameters: [20] }
teardown:
  - sql: { <<: *db, query: "DROP TABLE demo_orders, demo_payments" }
thresholds:
  failed: ["rate==0"]
  "measure:sql_rows": ["max<=20"]
