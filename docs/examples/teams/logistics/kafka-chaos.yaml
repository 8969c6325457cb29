kafka: 3.9.2
mode: zk
broker-config: server.properties
topics: topics.yaml

client: java
client-config: src/main/resources/application.yml

service-command: java @jvm.options -cp 'target/classes:target/dependency/*' logistics.Tracking
input: parcel-scans
output: tracking-events
record: '{"parcel":"{id}","depot":"Leeds"}'
# The service has no retry queue, so this only has to outlast the session of a crashed consumer.
patience: 50s

max-outage: 30s
max-planned-outage: 5s
longest-pause: 2s

accept:
  stalled-disk:
    max-outage: 2m
    why: a watchdog kills a broker whose disk stalls
  service-crashes:
    max-outage: 50s
    of: service
    why: the depots have unreliable links, so the service keeps a session timeout of 35 s
  client-crashes:
    max-outage: 50s
    of: clients
    why: the test client has the session timeout of the service

# Some of Kafka's known defects depend on this, and no file shows it.
uses:
  transactions: false

upgrade:
  to: kraft

# In a watch, the test scans go to the real topic.
watch:
  service-command: java @jvm.options -cp 'target/classes:target/dependency/*' logistics.Tracking
  input: parcel-scans
  output: tracking-events
  input-rate: 20
