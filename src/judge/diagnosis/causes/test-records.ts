import { isLoss } from '../../numbers/guarantees.ts';
import { ofExpectation } from '../misses.ts';
import { findRetryChanges } from '../remedy.ts';

/** Kafka had acknowledged the records that are missing from the test topic. */
export const lostRecords = ofExpectation<{ records: number }>({
  find: ({ expectation, value }) => (isLoss(expectation) ? { evidence: { records: value } } : undefined),
  word: () => ({}),
});

/** The producer gave up before the outage was over. */
export const droppedRecords = ofExpectation<{ records: number }>({
  find({ expectation, client, run, value }) {
    const isDropped = expectation.measure === `clients.${client}.safety.dropped` && value > 0;
    return isDropped ? { evidence: { records: value }, changes: findRetryChanges(run, client!) } : undefined;
  },
  word: () => ({
    action: 'Let your producer retry for longer',
    advice: [
      'Raise its retries and delivery.timeout.ms (message.timeout.ms in librdkafka) until they outlast the outage.',
    ],
  }),
});
