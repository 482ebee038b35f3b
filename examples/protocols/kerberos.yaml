# Kerberos: SPNEGO for HTTP, with a keytab and with a password. Each request has a token of its own.
#   export ROBOT_KEYTAB=/run/secrets/robot.keytab ALICE_PASSWORD=…
#   vajra run examples/protocols/kerberos.yaml -e INTRANET=http://intranet.shop.example
name: kerberos
env: ["INTRANET=http://localhost:8080"]
target: "{{env.INTRANET}}"
scenarios:
  - name: robot
    auth: { kerberos: { keytab: "env:ROBOT_KEYTAB" } }
    load: { rate: 100/s, duration: 3s }
    http: { url: /index.html }
  - name: alice
    auth: { kerberos: { principal: alice, password: "env:ALICE_PASSWORD" } }
    load: { rate: 30/s, duration: 3s }
    steps:
      - http: { url: /index.html }
        expect: { body: hello }
thresholds:
  failed: ["rate==0"]
