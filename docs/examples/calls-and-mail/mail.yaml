# Checks the receipts: kafka-chaos run --config mail.yaml
kafka: 3.9.2
mode: kraft-combined
compose: compose.yaml
service: worker
input: orders
record: '{"id":"{id}","email":"{id}@example.com","cents":1990}'
patience: 40s
input-rate: 5
store: mail
output-command: >-
  localhost: curl -fsS 'http://mail:8025/api/v1/messages?limit=1000000'
  | jq -cn 'input | .messages[] | [.To, .Subject]'
