kafka: 3.9.2
mode: kraft
zones: 3
security: SASL_SSL:SCRAM-SHA-512
broker-config: server.properties
topics: topics.txt

client: librdkafka
client-config: client.properties

service-command: .venv/bin/python invoices.py
input: orders
output: invoices
record: '{"id":"{id}","cents":1990}'
# The service has no retry queue, so there is no need to wait long for late records.
patience: 45s

max-outage: 30s
max-planned-outage: 5s
longest-pause: 2s

accept:
  stalled-disk:
    max-outage: 2m
    why: a watchdog kills a broker whose disk stalls
  all:
    topics: [page-views]
    why: page views only feed statistics, and are not worth a second replica

# Some of Kafka's known defects depend on this, and no file shows it.
uses:
  transactions: false

upgrade:
  to: 4.4.0

# In a watch, the test orders go to the real topic.
watch:
  service-command: .venv/bin/python invoices.py
  input: orders
  output: invoices
  input-rate: 20
