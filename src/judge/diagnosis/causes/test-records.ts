/** Records are missing from the test topic. */

import { isLoss } from '../../numbers/guarantees.ts';
import type { Explanation, Miss } from '../misses.ts';
import { findRetryChanges } from '../remedy.ts';

/** Kafka had acknowledged them. */
export const findLostRecords = ({
  expectation,
  value,
}: Miss): Explanation<{ records: number }> | undefined =>
  isLoss(expectation) ? { evidence: { records: value } } : undefined;

/** The producer gave up before the outage was over. */
export function findDroppedRecords({
  expectation,
  client,
  run,
  value,
}: Miss): Explanation<{ records: number }> | undefined {
  const isDropped = expectation.measure === `clients.${client}.safety.dropped` && value > 0;
  return isDropped ? { evidence: { records: value }, changes: findRetryChanges(run, client!) } : undefined;
}
