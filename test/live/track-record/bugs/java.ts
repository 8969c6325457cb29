import type { Bug } from '../bug.ts';

export const java: Bug[] = [
  {
    id: 'kafka-12478',
    kind: 'default',
    report: 'https://github.com/apache/kafka/pull/10726',
    library: 'java',
    version: '4.4.0',
    symptom: 'With the default auto.offset.reset, the first records of added partitions are skipped.',
    source: 'A partition without a committed offset is reset to its end',
    consumer: { 'auto.offset.reset': 'latest', 'metadata.max.age.ms': '10000' },
    experiment: 'partitions-are-added',
    broken: ['no-loss'],
    causes: ['skipped-offsets'],
    fix: { consumer: { 'auto.offset.reset': 'by_duration:PT5M' } },
  },
  {
    id: 'kafka-14024',
    report: 'https://github.com/apache/kafka/pull/12349',
    library: 'java',
    version: '3.2.0',
    symptom:
      'A cooperative consumer with auto-commit never rejoins its group, so it never reads the new partitions.',
    source:
      'ConsumerCoordinator.onJoinPrepare: sends a new commit at each call, and goes on only if that one is already answered',
    consumer: {
      'enable.auto.commit': 'true',
      'partition.assignment.strategy': 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor',
      'metadata.max.age.ms': '5000',
    },
    // A single broker answers the commit in time.
    keys: { brokers: 3, set: ['consumer:metadata.max.age.ms=5000'] },
    experiment: 'partitions-are-added',
    broken: ['no-stuck-partition'],
    causes: ['unread-partitions', 'stopped-fetching'],
    fix: { version: '3.2.1' },
  },
  {
    id: 'kafka-7755',
    report: 'https://github.com/apache/kafka/pull/6049',
    library: 'java',
    version: '2.1.0',
    symptom: 'The client dials the old IP addresses of the brokers for ever.',
    source: 'ClusterConnectionStates.connecting: resolves each node only once',
    isInCompose: true,
    experiment: 'all-brokers-crash',
    broken: ['no-stuck-partition'],
    causes: ['old-address'],
    fix: { version: '2.1.1' },
  },
  {
    id: 'spring-kafka-1287',
    kind: 'default',
    report: 'https://github.com/spring-projects/spring-kafka/issues/1287',
    library: 'spring',
    version: '4.2.1',
    symptom: 'A record that cannot be deserialized is retried for ever, and blocks those behind it.',
    source: 'DefaultErrorHandler.handleOtherException does not seek past the record (from memory)',
    program: 'spring-parsing',
    experiment: 'record-is-invalid',
    broken: ['no-stuck-partition'],
    causes: ['invalid-record'],
    log: /cannot process 'SerializationException's directly/,
    fix: {
      consumer: {
        'value.deserializer': 'org.springframework.kafka.support.serializer.ErrorHandlingDeserializer',
        'spring.deserializer.value.delegate.class': 'billing.Billing$OrderDeserializer',
      },
    },
  },
];
