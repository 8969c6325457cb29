/** Without `expect`, a service is held to the delivery guarantee that its requests show it aims for. */
import type { Guarantee } from '../events.ts';
import type { Traffic } from './record-wire.ts';

export interface InferredGuarantee {
  guarantee: Guarantee;
  /** Completes "because …". */
  reason: string;
}

/**
 * @param path the traffic of each service that an input passes; undefined if its requests were not seen
 * @param hasStore an output command shows some of the results
 */
export function inferGuarantee(
  path: readonly (Pick<Traffic, 'hasTransactions'> | undefined)[],
  hasStore: boolean,
): InferredGuarantee {
  const allowDuplicates = (reason: string): InferredGuarantee => ({ guarantee: 'at-least-once', reason });
  if (path.includes(undefined)) return allowDuplicates('kafka-chaos cannot see its requests');
  if (!path.some((each) => each!.hasTransactions))
    return allowDuplicates('its requests show no transactions');
  if (hasStore) return allowDuplicates("Kafka's transactions do not cover its store");
  if (!path.every((each) => each!.hasTransactions))
    return allowDuplicates('only some services of its chain use transactions');
  return { guarantee: 'exactly-once', reason: 'its requests show transactions' };
}

export function describeInference({ guarantee, reason }: InferredGuarantee): string {
  const stricter = guarantee === 'at-least-once' ? '; to fail on duplicates, set --expect exactly-once' : '';
  return `your service must process each input ${guarantee.replaceAll('-', ' ')}, because ${reason}${stricter}`;
}
