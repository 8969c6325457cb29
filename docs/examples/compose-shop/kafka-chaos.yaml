kafka: 3.9.2
mode: kraft-combined
compose: compose.yaml
service: worker
store: db
input: http://api:8080/orders
record: '{"id":"{id}","cents":1990}'
output-command: psql -U postgres -Atc 'select order_id from invoices'
expect: exactly-once # the worker skips duplicates without Kafka's transactions
patience: 40s
# By default, a slow follower holds up all writes for up to 45 s.
set: [broker:replica.lag.time.max.ms=10000]
max-outage: 30s
max-planned-outage: 10s
upgrade: { to: 4.4.0 }
