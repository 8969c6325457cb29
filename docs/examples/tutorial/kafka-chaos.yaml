kafka: 3.9.2
mode: kraft-combined # or kraft, or zk

# The command gets KAFKA_BOOTSTRAP_SERVERS, and kafka-chaos creates both topics.
service-command: node invoices.mjs
input: orders
output: invoices
# A valid input. Each record gets a new {id}.
record: '{"id":"{id}","cents":1990}'

max-outage: 30s
