/** What services do when a send, a commit or their store fails. */
import { type Case, type Cases, findExperiment } from '../case.ts';

type Part = Omit<Case, 'truth'>;

/** Shortens the wait for records that will never come. */
const patience = '20s';
const python = { library: 'librdkafka', program: 'librdkafka-traits', keys: { patience } } as const;

const shipper: Part = {
  library: 'librdkafka',
  program: 'librdkafka-shipper',
  experiment: 'service-dies-before-output',
  keys: { patience, input: undefined, 'input-command': 'echo {id} >> orders.log' },
  unchecked: ['in-order', 'commits-follow-work', 'restart-resumes', 'group-settles'],
};

const withStore: Part = {
  library: 'franz-go',
  program: 'franz-go-store',
  isInCompose: true,
  experiment: 'store-is-away',
  keys: { patience, store: 'store', output: undefined, 'output-command': 'cat /invoices.txt' },
};

export const handlers: Cases = {
  'unawaited-send': {
    truth: 'Its listener returns before its send is acknowledged, so a crash loses committed records.',
    library: 'spring',
    program: 'spring-unawaited',
    experiment: 'service-dies-before-output',
    keys: { patience },
    broken: ['no-loss'],
    causes: ['early-commit'],
  },
  'unawaited-send-beside-broadcast': {
    truth: 'It commits without a flush, so a crash loses records. Its second consumer is harmless.',
    ...python,
    args: ['skips-flush', 'broadcasts'],
    unchecked: ['commits-follow-work'],
    experiment: 'service-dies-before-output',
    broken: ['no-loss'],
    causes: ['early-commit'],
  },
  'ignores-failed-send': {
    truth: 'It waits for each send, but ignores the result, and commits the record of a rejected send.',
    ...python,
    args: ['ignores-failed-sends'],
    experiment: 'send-is-rejected',
    broken: ['no-loss'],
    causes: ['dropped-send'],
  },
  'writes-in-batches': {
    truth: 'It is correct. It collects inputs for 10 s, writes their outputs, and then commits.',
    ...python,
    args: ['writes-in-batches'],
    keys: {},
    experiment: 'service-dies-before-output',
  },
  'runs-only-once': {
    truth: 'It is correct. A second instance exits, because the first one has its address.',
    ...python,
    args: ['listens-on-port'],
    experiment: 'instance-joins-and-leaves',
    uncheckedFault: 'add-instance',
  },
  freezes: {
    truth: 'After a failed send, its whole process freezes, and sends no more requests.',
    ...python,
    args: ['freezes-after-error'],
    experiment: 'send-is-rejected',
    broken: ['no-stuck-partition'],
    causes: ['consumer-stopped'],
  },
  'skipped-record': {
    truth: 'It commits a record before it handles it, and skips the record if that commit fails.',
    library: 'kafka-go',
    program: 'kafka-go-read-message',
    experiment: findExperiment('commit-is-refused'),
    keys: { patience, output: undefined, 'output-command': 'touch invoices.txt && cat invoices.txt' },
    broken: ['no-loss'],
    causes: ['skipped-after-commit-error'],
  },
  'stopped-consumer': {
    truth: 'A denied commit stops its consumer for good, but its process keeps running.',
    library: 'kafkajs',
    version: '1.16.0',
    program: 'kafkajs-unwatched',
    experiment: findExperiment('commit-is-denied'),
    keys: { patience },
    broken: ['no-stuck-partition'],
    causes: ['consumer-stopped'],
  },
  crashes: {
    truth: 'Without retries, each change of a leader fails a send, and that exception ends the process.',
    library: 'kafka-python',
    producer: { retries: '0', enable_idempotence: 'False' },
    consumer: { session_timeout_ms: '8000' },
    experiment: 'brokers-restart',
    keys: { 'max-planned-outage': '5s', 'any-order': true },
    missesObjective: true,
    causes: ['crashed'],
  },
  'shipper-skips-flush': {
    truth: 'It only produces, and saves its position in a log file before its sends are acknowledged.',
    ...shipper,
    args: ['skips-flush'],
    broken: ['no-loss'],
    causes: ['early-answer'],
  },
  'stops-after-store-error': {
    truth: 'After an error of its store, it no longer polls. Only the later kill makes it work again.',
    ...withStore,
    args: ['stops-after-error'],
    broken: ['no-stuck-partition'],
    causes: ['stopped-fetching', 'consumer-stopped'],
  },

  shipper: {
    truth: 'It is correct. It only produces, and saves its position after its sends are acknowledged.',
    ...shipper,
  },
  'waits-for-store': { truth: 'It is correct. It retries each write until its store is back.', ...withStore },
};
