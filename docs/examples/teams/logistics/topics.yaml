- name: parcel-scans
  partitions: 3
  replicationFactor: 3
- name: tracking-events
  partitions: 3
  replicationFactor: 3
  config:
    retention.ms: 1209600000
- name: depots
  partitions: 1
  replicationFactor: 3
  config:
    cleanup.policy: compact
