apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: payments
  labels:
    strimzi.io/cluster: payments
spec:
  partitions: 3
  replicas: 3
  config:
    retention.ms: 2592000000
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: ledger-entries
  labels:
    strimzi.io/cluster: payments
spec:
  partitions: 3
  replicas: 3
  config:
    retention.ms: -1
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: settlements
  labels:
    strimzi.io/cluster: payments
spec:
  partitions: 1
  replicas: 3
  config:
    min.insync.replicas: 3
