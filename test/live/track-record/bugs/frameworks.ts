/**
 * A held-out sample of bugs above the client library. A model chose the reports without reading how
 * kafka-chaos judges a service, and wrote down each answer before the first run.
 */
import { findInput } from '../../../corpus/case.ts';
import type { Bug } from '../bug.ts';

/** `library` and `version` name the client below the framework. The framework is the first of `packages`. */
export interface FrameworkBug extends Bug {
  /** The true cause in plain words. `causes` is empty if no id describes it. */
  explanation: string;
  /** How the log or the records show that the bug has occurred in a run. */
  evidence: string;
}

const jackson = 'com.fasterxml.jackson.core:jackson-databind:2.13.4';

const listCamel = (version: string): string[] => [
  `org.apache.camel:camel-kafka:${version}`,
  `org.apache.camel:camel-main:${version}`,
  jackson,
];

const listFaust = (version: string): string[] => [
  `faust-streaming==${version}`,
  // Newer releases of these two no longer fit.
  'mode-streaming==0.3.5',
  'kafka-python==2.0.2',
];

const listNest = (version: string): string[] => [
  ...['microservices', 'core', 'common'].map((name) => `@nestjs/${name}@${version}`),
  'reflect-metadata@0.1.14',
  'rxjs@7.8.1',
];

export const frameworks: FrameworkBug[] = [
  {
    id: 'camel-18350',
    report: 'https://github.com/apache/camel/pull/8447',
    library: 'java',
    version: '3.2.1',
    program: 'framework-camel',
    packages: listCamel('3.18.2'),
    symptom: 'With breakOnFirstError, one failed record makes the route repeat its whole partition.',
    source: 'KafkaRecordProcessorFacade.processPolledRecords starts each poll with the last offset -1',
    explanation:
      'If the first record of a poll fails, Camel commits that -1 plus one, and reconnects. The new consumer starts at offset 0.',
    evidence:
      'The log says "Will seek consumer to offset -1". The group commits 0 for the partition of the invalid record, and all earlier inputs of that partition come out again.',
    experiment: 'record-is-invalid',
    broken: ['restart-resumes'],
    causes: ['rewind'],
    log: /seek consumer to offset -1/,
    race: 'Camel reconnects only if no other partition follows in the same poll. Most polls have one record.',
    fix: { packages: listCamel('3.18.3') },
  },
  {
    id: 'faststream-2610',
    report: 'https://github.com/ag2ai/faststream/issues/2610',
    library: 'librdkafka',
    version: '2.12.0',
    program: 'framework-faststream',
    packages: ['faststream==0.6.2'],
    symptom: 'Whatever the acknowledgement policy, a record is committed before its handler has finished.',
    source: 'confluent/subscriber/config.py: __post_init__ never sets enable_auto_commit to False (PR 2612)',
    explanation:
      'Automatic commits stay on, so librdkafka commits the record whose send still waits. A crash then loses it.',
    evidence:
      'While the writes hang, the group commits past the input in the handler. That one input never comes out.',
    experiment: 'service-dies-before-output',
    broken: ['no-loss'],
    causes: ['early-commit'],
    fix: { packages: ['faststream==0.6.3'] },
  },
  {
    id: 'faust-488',
    report: 'https://github.com/faust-streaming/faust/pull/488',
    library: 'aiokafka',
    version: '0.8.0',
    program: 'framework-faust',
    packages: listFaust('0.10.8'),
    symptom:
      'With filter() before take(), the commits freeze while the work goes on, so a deployment repeats nearly all records.',
    source:
      'streams.py: _c_aiter does not acknowledge a skipped value while take() has turned enable_acks off',
    explanation:
      'Filtered records are never acknowledged, and Consumer._new_offset does not commit past two of them in a row. If the last record was filtered, the shutdown also waits for it until SIGKILL.',
    evidence:
      'The committed offsets stay within the first records of each partition, or are missing. After the restart, the invoices since then come out again.',
    keys: { record: findInput('free-orders.ts'), 'any-order': true, 'max-outage': '60s', patience: '60s' },
    experiment: 'service-is-deployed',
    // In a short run, the work that the restart repeats is still recent.
    broken: ['commits-follow-work'],
    causes: [],
    // True only if the shutdown hangs.
    otherCauses: ['no-leave', 'long-session'],
    fix: { packages: listFaust('0.10.11') },
  },
  {
    id: 'go-queue-28',
    report: 'https://github.com/zeromicro/go-queue/issues/28',
    library: 'kafka-go',
    version: '0.4.47',
    program: 'framework-go-queue',
    packages: ['github.com/zeromicro/go-queue@1.2.2'],
    symptom: 'Parallel handlers commit past a slower record, so a crash loses it.',
    source: 'kq/queue.go: each goroutine of startConsumers commits its own record when it is done',
    explanation:
      'The commit of a fast record also covers the slow records before it, which have no output yet.',
    evidence:
      'The lost inputs are among the last four that the log lists as "checking" before the kill. Their neighbors came out.',
    // The session of the killed consumer lasts 30 s. Only losses count here: on two cores, the fixed service
    // handles half of the input rate and falls minutes behind, but a lower rate can hide the bug.
    keys: { 'any-order': true, 'max-outage': '5m', patience: '60s' },
    experiment: 'service-crashes',
    broken: ['no-loss'],
    causes: ['commit-out-of-order'],
    otherCauses: ['long-session'],
    fix: { consumer: { CommitInOrder: 'true' }, otherCauses: ['long-session', 'too-slow'] },
  },
  {
    id: 'micronaut-kafka-372',
    report: 'https://github.com/micronaut-projects/micronaut-kafka/issues/372',
    library: 'java',
    version: '3.4.0',
    program: 'framework-micronaut',
    packages: [
      'io.micronaut.kafka:micronaut-kafka:4.5.5',
      'io.micronaut:micronaut-inject-java:3.9.4',
      'io.micronaut:micronaut-runtime:3.9.4',
    ],
    symptom: 'If a listener throws, the remaining records of that partition in the same poll are skipped.',
    source:
      'KafkaConsumerProcessor.processConsumerRecords returns at the first exception under the default error strategy, and seeks back only in the other partitions',
    explanation:
      'The position of the consumer is already behind the whole poll, so the next commit covers records that no listener has seen.',
    evidence:
      'The log has one "Error processing record". The inputs that directly follow the invalid record in its partition never come out, although no write failed.',
    keys: { 'input-rate': 20 },
    experiment: 'record-is-invalid',
    broken: ['no-loss'],
    causes: ['invalid-record', 'skipped-record'],
    log: /Error processing record/,
    race: 'The invalid record must not be the last one of its poll, which has about 13 records for each partition.',
    // The workaround from issue 629. The error strategy RESUME_AT_NEXT_RECORD needs another annotation.
    fix: { consumer: { 'max.poll.records': '1' } },
  },
  {
    id: 'nest-9956',
    report: 'https://github.com/nestjs/nest/issues/9956',
    library: 'kafkajs',
    // This release repeats a failed batch from memory.
    version: '2.0.2',
    program: 'framework-nest-retry',
    packages: listNest('9.0.4'),
    symptom: 'A record that is retried reaches its handler as "[object Object]", so its content is lost.',
    source: 'helpers/kafka-parser.js: parse overwrites the value of the record that kafkajs keeps (PR 9996)',
    explanation:
      'After a failed write, the handler throws and is called again. The parser then turns the parsed object into text. That text is written, and the input is committed.',
    evidence:
      'After a leader has moved, the log says "an order has no id: [object Object]". The output topic has that text in place of each lost input.',
    keys: { 'any-order': true },
    experiment: 'leaders-move-during-backlog',
    broken: ['no-loss'],
    causes: [],
    // The write of the true content did fail, and the service did commit past it.
    otherCauses: ['dropped-send'],
    log: /an order has no id: \[object Object\]/,
    fix: { packages: listNest('9.0.11') },
  },
  {
    id: 'nest-17816',
    report: 'https://github.com/nestjs/nest/pull/17816',
    library: 'kafkajs',
    version: '2.2.4',
    program: 'framework-nest-connect',
    packages: listNest('11.1.6'),
    symptom: 'If its first attempt to connect fails, the producer fails with that same error for ever.',
    source: 'client/client-kafka.js: connect keeps the rejected promise in `initialized`',
    explanation:
      'Each emit() gets the stored error without a request to Kafka. The consumer works, and repeats its first record for ever.',
    evidence:
      'The log says "cannot connect yet", and still has connection errors of the handler after the consumer has joined. The new process sends no Produce request.',
    keys: { 'any-order': true },
    experiment: 'service-starts-without-kafka',
    // kafkajs restarts its consumer after each series of retries.
    broken: ['no-stuck-partition', 'group-settles'],
    race: 'The consumer must restart five times before the run ends.',
    causes: [],
    otherCauses: ['stopped-writing'],
    log: /cannot connect yet[\s\S]*Error when calling eachMessage/,
    // The first attempt then outlasts the outage.
    fix: { producer: { retries: '30', maxRetryTime: '2000' } },
  },
  {
    id: 'quix-streams-817',
    report: 'https://github.com/quixio/quix-streams/pull/817',
    library: 'librdkafka',
    version: '2.8.2',
    program: 'framework-quix',
    packages: ['quixstreams==3.13.0'],
    symptom: 'After a restart with an empty disk, a stateful application restores its state for ever.',
    source:
      'state/recovery.py: RecoveryPartition.offset is -1001 for an empty store, which means "the default"',
    explanation:
      'With the default auto.offset.reset, the changelog is read from its end, so the recovery never sees its last record. The inputs stay paused meanwhile.',
    evidence:
      'The new process logs "Beginning recovery check", but never its completion. It stays in the group, and fetches only the changelog topic.',
    experiment: 'service-is-deployed',
    broken: ['no-stuck-partition'],
    causes: ['stopped-fetching'],
    log: /Beginning recovery check(?![\s\S]*Recovery process complete)/,
    fix: { packages: ['quixstreams==3.13.1'] },
  },
  {
    id: 'spring-kafka-2677',
    report: 'https://github.com/spring-projects/spring-kafka/issues/2677',
    library: 'java',
    version: '3.2.3',
    program: 'framework-spring',
    packages: ['org.springframework.kafka:spring-kafka:2.9.8', jackson],
    symptom:
      'With asyncAcks, the consumer stays paused for ever after its error handler has skipped a record.',
    source: 'KafkaMessageListenerContainer: the acknowledgement after an error bypasses ackInOrder (PR 2678)',
    explanation:
      'The container still waits for the acknowledgement of the skipped record, and pauses all partitions until then. The record is not retried.',
    evidence:
      'The log has one "Error occurred while processing". Then no partition has output or is fetched, while the heartbeats go on.',
    keys: { 'service-client': 'spring' },
    experiment: 'record-is-invalid',
    broken: ['no-stuck-partition'],
    causes: ['stopped-fetching', 'invalid-record'],
    log: /Error occurred while processing/,
    fix: { packages: ['org.springframework.kafka:spring-kafka:2.9.9', jackson] },
  },
  {
    id: 'watermill-kafka-25',
    report: 'https://github.com/ThreeDotsLabs/watermill-kafka/pull/25',
    library: 'sarama',
    version: '1.43.3',
    program: 'framework-watermill',
    packages: ['github.com/ThreeDotsLabs/watermill-kafka/v3@3.0.5'],
    symptom: 'Without automatic commits, nothing is ever committed, so each start repeats the whole topic.',
    source: 'pkg/kafka/subscriber.go: processMessage marks an acknowledged record, but never calls Commit',
    explanation: 'sarama sends marked offsets only with its automatic commits, or when Commit is called.',
    evidence: 'The service sends no OffsetCommit. After the restart, all earlier inputs come out again.',
    experiment: 'service-is-deployed',
    broken: ['restart-resumes'],
    unchecked: ['commits-follow-work'],
    causes: ['never-commits'],
    fix: { packages: ['github.com/ThreeDotsLabs/watermill-kafka/v3@3.0.6'] },
  },
];
