/** Which misses follow from a computed risk of the team's cluster. */

import type { Risk } from '../../formats/risks.ts';
import { findShortage } from '../../numbers/until-healed.ts';
import type { Explained, Miss } from '../misses.ts';
import { blockingTopic, fragileTopics } from './cluster-weaknesses.ts';

/** @param explained the miss with the cause that it has without the risk */
export function explainsMiss(risk: Risk, { kind, miss, fitsWeakAcks }: Explained): boolean {
  if (miss === undefined) return false;
  if (risk.name === 'weak-acks')
    return Boolean(miss.run.replication.leaderChanges) && (fitsWeakAcks ?? isLossOfWeakAcks(miss));
  if (risk.name === 'weak-quorum')
    return (
      kind === 'standstill' &&
      findShortage(miss.run)?.of === 'voters' &&
      Boolean(miss.run.objectives?.risks?.triggered.includes(risk.name))
    );
  const blocking = kind === 'blocking-topic' ? blockingTopic.find(miss)?.evidence.topic : undefined;
  const topics = fragileTopics.find(miss)?.evidence.topics ?? (blocking && [blocking]);
  return (
    risk.name === 'too-few-replicas' && !!topics && topics.every((each) => risk.fragileTopics?.includes(each))
  );
}

const isLossOfWeakAcks = ({ run, expectation: { measure } }: Miss): boolean =>
  run.workload.applications.some(
    ({ client, acks }) => measure === `clients.${client}.safety.lost` && acks !== 'all',
  );
