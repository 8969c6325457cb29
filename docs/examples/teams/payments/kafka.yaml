apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata:
  name: payments
  annotations:
    strimzi.io/kraft: enabled
    strimzi.io/node-pools: enabled
spec:
  kafka:
    version: 3.9.2
    metadataVersion: 3.9-IV0
    listeners:
      - name: plain
        port: 9092
        type: internal
        tls: false
    config:
      auto.create.topics.enable: false
      default.replication.factor: 3
      min.insync.replicas: 2
      offsets.topic.replication.factor: 3
      transaction.state.log.replication.factor: 3
      transaction.state.log.min.isr: 2
      controller.quorum.fetch.timeout.ms: 3000
      replica.lag.time.max.ms: 7000
      # A transaction coordinator waits this long for a silent broker before it sends the commit marker to the new leader.
      request.timeout.ms: 10000
      socket.connection.setup.timeout.ms: 3000
      transaction.abort.timed.out.transaction.cleanup.interval.ms: 1000
  entityOperator:
    topicOperator: {}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaNodePool
metadata:
  name: dual-role
  labels:
    strimzi.io/cluster: payments
spec:
  replicas: 3
  roles: [controller, broker]
  storage:
    type: persistent-claim
    size: 100Gi
