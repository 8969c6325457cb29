/** The warnings of Strimzi's operator. A Kafka stays Ready even if the operator has rejected a change. */
import type { OperatorState } from './operator-work.ts';
import type { Condition } from './resources.ts';

export interface Warnings {
  /** Quotes that say that a part of the change was reverted or ignored. */
  rejections: string[];
  others: string[];
}

const listWarnings = ({ kafka, pools }: OperatorState): Condition[] =>
  [kafka, ...pools]
    .flatMap(({ status }) => status?.conditions ?? [])
    .filter(({ type }) => type === 'Warning');

/** The first reason also covers a change of roles. The second is also used for ephemeral storage. */
const isRejection = ({ reason, message = '' }: Condition): boolean =>
  reason === 'ScaleDownPreventionCheck' || (reason === 'KafkaStorage' && message.includes('ignored'));

const quote = ({ reason, message }: Condition): string => `"${message ?? ''}" (${reason})`;

/** Leaves out the warnings from before the change, except for rejections. */
export function compareWarnings(first: OperatorState, now: OperatorState): Warnings {
  const known = new Set(listWarnings(first).map(quote));
  const formatPools = ({ pools }: OperatorState): string =>
    pools.map(({ metadata }) => metadata.generation).join();
  // A second attempt is rejected with the same words as the first.
  const isOfChange = (each: Condition): boolean =>
    !known.has(quote(each)) || formatPools(now) !== formatPools(first);
  const warnings = listWarnings(now).filter((each) => isRejection(each) || !known.has(quote(each)));
  const rejections = new Set(warnings.filter((each) => isRejection(each) && isOfChange(each)).map(quote));
  return { rejections: [...rejections], others: [...new Set(warnings.map(quote)).difference(rejections)] };
}
