question: May we upgrade from 3.9.2 to 4.4.0? Our brokers have metric.reporters=com.linkedin.kafka.cruisecontrol.metricsreporter.CruiseControlMetricsReporter.
command: report RESULTS
answer:
  - "Go, Kafka 3.9.2 to 4.4.0 in KRaft:"
  - 1. Add org.apache.kafka.common.metrics.JmxReporter to metric.reporters, or raft-metrics, socket-server-metrics and others are missing in JMX
reason: >-
  Up to Kafka 3.9, brokers add this reporter by themselves. Kafka 4.4.0 starts without it, but JMX then has 34 types of metrics instead of 58,
  and alerts on the others stay silent.
