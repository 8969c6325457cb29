import { findViolation } from '../../numbers/guarantees.ts';
import { ofExpectation } from '../misses.ts';
import { findRetryChanges } from '../remedy.ts';

/** Kafka had acknowledged the records that are missing from the test topic. */
export const lostRecords = ofExpectation<{ records: number }>({
  find: ({ expectation, value }) =>
    findViolation(expectation) === 'lost' ? { evidence: { records: value } } : undefined,
  word: () => ({}),
});

/** The producer gave up before the outage was over. An idempotent one then resets its sequence numbers. */
export const droppedRecords = ofExpectation<{ records: number }>({
  find({ expectation, client = '', run }) {
    const records = run.clients[client]?.safety.dropped;
    if (!records || !/^clients\..+\.(dropped|duplicates|reordered)$/.test(expectation.measure ?? ''))
      return undefined;
    return { evidence: { records }, changes: findRetryChanges(run, client) };
  },
  word({ changes }, { run, measure }) {
    const client = measure!.split('.')[1]!;
    const { duplicates, reordered } = run!.clients[client]!.safety;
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
