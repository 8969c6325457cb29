import { findViolation } from '../../numbers/guarantees.ts';
import { ofExpectation } from '../misses.ts';
import { findRetryChanges } from '../remedy.ts';

/** Kafka had acknowledged the records that are missing from the test topic. */
export const lostRecords = ofExpectation<{ records: number }>({
  find: ({ expectation, value }) =>
    findViolation(expectation) === 'lost' ? { evidence: { records: value } } : undefined,
  word: () => ({}),
});

/** No producer retries a write after these errors. */
const finalErrors = [
  'UNKNOWN_SERVER_ERROR',
  'TOPIC_AUTHORIZATION_FAILED',
  'MESSAGE_TOO_LARGE',
  'INVALID_RECORD',
  'INVALID_TIMESTAMP',
];

/** The producer gave up before the outage was over. An idempotent one then resets its sequence numbers. */
export const droppedRecords = ofExpectation<{ records: number }>({
  yieldsTo: ['standstill'],
  find({ expectation, client = '', run }) {
    const records = run.clients[client]?.safety.dropped;
    if (!records || !/^clients\..+\.(dropped|duplicates|reordered)$/.test(expectation.measure ?? ''))
      return undefined;
    return { evidence: { records }, changes: findRetryChanges(run, client) };
  },
  word({ changes }, { run, measure }) {
    const client = measure!.split('.')[1]!;
    const { safety, errors } = run!.clients[client]!;
    const { duplicates, reordered } = safety;
    const names = Object.keys(errors);
    if (changes!.length === 0 && names.length > 0 && names.every((name) => finalErrors.includes(name)))
      return {
        action: `Handle failed sends in your ${client} producer`,
        evidence: [`Kafka rejected them with ${names.join(' and ')}, which no producer retries`],
        advice: ['No timeout helps. The log of the broker has the reason.'],
      };
    return {
      ...(changes!.length === 0 && {
        action: `Let your ${client} producer retry for longer`,
        advice: [
          'Raise its retries and delivery.timeout.ms (message.timeout.ms in librdkafka) until they outlast the outage.',
        ],
      }),
      evidence:
        duplicates || reordered
          ? ['a producer that gives up on a record can duplicate and reorder others, even with idempotence']
          : [],
    };
  },
});
