/** Which misses follow from a computed risk of the team's cluster. */
import { isAboutWaiting } from '../../../features/service/causes/index.ts';
import type { Risk } from '../../formats/risks.ts';
import type { Miss } from '../misses.ts';
import { findBlockingTopic } from './blocking-topic.ts';
import { findFragileTopics } from './cluster-weaknesses.ts';

/** @param kind of the cause that the miss has without the risk */
export function explainsMiss({ name, fragileTopics = [] }: Risk, miss: Miss, kind: string): boolean {
  if (name === 'weak-acks') return fitsWeakAcks(miss);
  if (name !== 'too-few-replicas') return false;
  const fragile = findFragileTopics(miss);
  if (fragile) return fragile.evidence.topics.every((topic) => fragileTopics.includes(topic));
  const blocking = kind === 'blocking-topic' && findBlockingTopic(miss);
  return blocking ? fragileTopics.includes(blocking.evidence.topic) : false;
}

/** Whether a producer without `acks=all` would explain the miss, and nothing else does. */
function fitsWeakAcks({ run, expectation: { measure } }: Miss): boolean {
  const { replication, workload, service } = run;
  if (!replication.leaderChanges) return false;
  if (service && measure === 'service.violations')
    return (
      service.lost === service.violations &&
      service.causes.every((each) => each.kind === 'weak-acks' || isAboutWaiting(each))
    );
  return workload.applications.some(
    ({ client, acks }) => measure === `clients.${client}.safety.lost` && acks !== 'all',
  );
}
