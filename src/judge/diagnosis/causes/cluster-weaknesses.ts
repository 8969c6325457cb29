/** The cluster does not recover from a failure by itself. */
import { listFragileTopics } from '../../numbers/fragile-topics.ts';
import {
  findShortage,
  listUnavailableUntilHealed,
  type Shortage,
  type Unavailable,
} from '../../numbers/until-healed.ts';
import type { Explained, Explanation, Miss } from '../misses.ts';

export function findFragileTopics(miss: Miss): Explanation<{ topics: string[] }> | undefined {
  const isUnwritable = miss.expectation.measure === 'topics.unwritable' && miss.value > 0;
  return isUnwritable ? blameTopics([miss]) : undefined;
}

function blameTopics(misses: readonly Miss[]): Explanation<{ topics: string[] }> {
  const names = misses.flatMap(({ run }) => listFragileTopics(run)).map(({ topic }) => topic);
  const topics = [...new Set(names)].sort();
  return { evidence: { topics }, key: topics };
}

/** Each failure hits other topics, so a cause for each run would name the same topic several times. */
export function unifyFragileTopics<T extends Explained>(all: readonly T[]): T[] {
  const ofNight = blameTopics(all.flatMap(({ kind, miss }) => (kind === 'fragile-topics' ? miss! : [])));
  return all.map((each) => (each.kind === 'fragile-topics' ? { ...each, ...ofNight } : each));
}

interface Standstill {
  unavailable: Unavailable[];
  shortage: Shortage | undefined;
}

export function findStandstill({ run, expectation, value }: Miss): Explanation<Standstill> | undefined {
  if (expectation.measure !== 'outages.untilHealed' || value === 0) return undefined;
  const [unavailable, shortage] = [listUnavailableUntilHealed(run), findShortage(run)];
  const names = unavailable.map(({ kind, topic = kind }) => topic).sort();
  return { evidence: { unavailable, shortage }, key: [shortage?.of, ...names] };
}
