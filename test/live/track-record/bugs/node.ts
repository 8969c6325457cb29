import type { Bug } from '../bug.ts';

export const node: Bug[] = [
  {
    id: 'kafkajs-1299',
    report: 'https://github.com/tulios/kafkajs/issues/1299',
    library: 'kafkajs',
    version: '1.16.0',
    symptom: 'After all brokers were away, the consumer stays stopped in a living process.',
    source:
      'retry/index.js wraps exhausted inner retries in KafkaJSNonRetriableError; consumer/index.js: onCrash does not restart on it',
    program: 'kafkajs-unwatched',
    consumer: { sessionTimeout: '10000' },
    experiment: 'all-brokers-crash',
    broken: ['no-stuck-partition'],
    causes: ['consumer-stopped'],
    // Its log shows that it waits for up to 13 s before it restarts the consumer.
    fix: { version: '2.2.4', otherCauses: ['slow-rebalance', 'backoff'] },
  },
  {
    id: 'kafkajs-133',
    report: 'https://github.com/tulios/kafkajs/issues/133',
    library: 'kafkajs',
    version: '1.3.1',
    symptom: 'The consumer sees the new partitions in its metadata, but never reads them.',
    source: 'consumer/consumerGroup.js: fetch lacks checkForStaleAssignment',
    program: 'kafkajs-unwatched',
    consumer: { allowExperimentalV011: 'false', metadataMaxAge: '5000', maxWaitTimeInMs: '500' },
    keys: { set: ['consumer:metadata.max.age.ms=5000'] },
    experiment: 'partitions-are-added',
    broken: ['no-stuck-partition'],
    causes: ['unread-partitions'],
    fix: { version: '1.4.0' },
  },
  {
    id: 'kafkajs-267',
    report: 'https://github.com/tulios/kafkajs/issues/267',
    library: 'kafkajs',
    version: '1.4.6',
    symptom: 'A retriable error while it joins stops the consumer for good.',
    source:
      'consumer/runner.js: join bails; consumer/index.js: onCrash restarts only on KafkaJSNumberOfRetriesExceeded (PR #269)',
    program: 'kafkajs-unwatched',
    consumer: { allowExperimentalV011: 'false', sessionTimeout: '10000', maxWaitTimeInMs: '500' },
    experiment: 'coordinator-is-slow',
    broken: ['no-stuck-partition'],
    causes: ['consumer-stopped'],
    // The program does not handle SIGTERM.
    otherCauses: ['no-leave', 'no-commit-on-shutdown'],
    fix: { version: '1.5.1' },
  },
  {
    id: 'platformatic-196',
    report: 'https://github.com/platformatic/kafka/pull/196',
    library: 'platformatic',
    version: '1.22.0',
    symptom: 'After a restart, the consumer skips one record of each partition.',
    source: 'consumer/messages-stream.js: #assignOffsets resumes at the committed offset + 1',
    experiment: 'service-is-deployed',
    broken: ['no-loss'],
    causes: ['skipped-offsets'],
    fix: { version: '1.27.0' },
  },
];
