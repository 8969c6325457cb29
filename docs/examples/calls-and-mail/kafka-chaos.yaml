# Checks the calls to the payment API. mail.yaml checks the receipts.
kafka: 3.9.2
mode: kraft-combined
compose: compose.yaml
service: worker
input: orders
record: '{"id":"{id}","email":"{id}@example.com","cents":1990}'
expect: exactly-once # an idempotency key makes a repeated call harmless
patience: 40s
input-rate: 5
dependency: payments
output-command: >-
  curl -fsS -d '{"method":"POST","urlPath":"/charges"}' http://payments:8080/__admin/requests/find
  | jq -cn 'input | .requests | unique_by(.headers["Idempotency-Key"])[] | [.url, .body]'
