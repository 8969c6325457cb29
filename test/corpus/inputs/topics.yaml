# Some services use one of the last three topics besides their input and their output.
- { name: orders, partitions: 3, replicationFactor: 3, config: { min.insync.replicas: 2 } }
- { name: invoices, partitions: 3, replicationFactor: 3, config: { min.insync.replicas: 2 } }
- { name: orders-retry, partitions: 3, replicationFactor: 3, config: { min.insync.replicas: 2 } }
- { name: refunds, partitions: 3, replicationFactor: 3, config: { min.insync.replicas: 2 } }
- { name: customers, partitions: 3, replicationFactor: 3, config: { min.insync.replicas: 2 } }
