kafka: 3.9.2
mode: kraft-combined                  # or kraft, or zk

service-command: node invoices.mjs    # gets KAFKA_BOOTSTRAP_SERVERS
input: orders                         # kafka-chaos creates both topics
output: invoices
record: '{"id":"{id}","cents":1990}'  # a valid input; {id} differs in each record

expect: at-least-once                 # or exactly-once
max-outage: 30s
