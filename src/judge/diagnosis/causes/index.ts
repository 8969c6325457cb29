/**
 * The rules that name causes. To add a cause, write its rule in a file of this folder, and list it here.
 *
 * The first rule that fits a miss, and yields to no other that fits, explains it. Those of features come
 * first, and the last two fit every miss. Programs read the kinds and the evidence from `run --json`, so
 * released names stay.
 */

import type { AddedCauses, AddedFindings } from '../../../base/extension-types.ts';
import { listResultsExtensions } from '../../extensions/installed.ts';
import type { Risk } from '../../formats/risks.ts';
import type { Result } from '../../formats/suite-json.ts';
import type { Explained, Miss, MissRule, Occurred, Wording } from '../misses.ts';
import { brokenCluster } from './broken-cluster.ts';
import { clientDelay, silentBroker } from './client-waits.ts';
import { blockingTopic, fragileTopics, hiddenWait, standstill } from './cluster-weaknesses.ts';
import { brokerSession, slowRequests, waitForFollower } from './kafka-outage.ts';
import { stalledDisk } from './stalled-disk.ts';
import { droppedRecords, lostRecords } from './test-records.ts';
import { unexplainedOutage, unjudged, unmetExpectation } from './unexplained.ts';

const rules = {
  'stalled-disk': stalledDisk,
  'blocking-topic': blockingTopic,
  'slow-requests': slowRequests,
  'client-delay': clientDelay,
  'broker-session': brokerSession,
  'slow-follower': waitForFollower,
  'silent-broker': silentBroker,
  'lost-records': lostRecords,
  'dropped-records': droppedRecords,
  'fragile-topics': fragileTopics,
  standstill,
  'unexplained-outage': unexplainedOutage,
  'unmet-expectation': unmetExpectation,
};

/** These do not compete for a miss. */
const furtherRules = { 'broken-cluster': brokenCluster, 'hidden-wait': hiddenWait, unjudged };

type Rules = typeof rules & typeof furtherRules & AddedCauses;

export type EvidenceByKind = {
  [Kind in keyof Rules]: NonNullable<ReturnType<Rules[Kind]['find']>>['evidence'];
} & { risk: Risk };

/** What a feature adds to the diagnosis. */
export interface AddedDiagnosis {
  causes: Partial<AddedCauses>;
  /** Gets all explained misses of a run, and may join, drop or refine them. */
  revise?(all: readonly Explained[]): Explained[];
  /** Adds what it knows to the words of any cause. */
  reword?(cause: { kind: string; service?: string }, occurred: Occurred, wording: Wording): Wording;
  /** What no single run shows. */
  findAcrossRuns?(results: readonly Result[]): Partial<AddedFindings>;
}

declare module '../../extensions/installed.ts' {
  interface ResultsExtension {
    diagnosis?: AddedDiagnosis;
  }
}

export const listAddedDiagnoses = (): AddedDiagnosis[] =>
  listResultsExtensions().flatMap(({ diagnosis }) => diagnosis ?? []);

const getRules = (): Record<string, MissRule<unknown>> =>
  Object.assign({}, ...listAddedDiagnoses().map(({ causes }) => causes), rules);

export function explainMiss(miss: Miss): Explained {
  const all = getRules();
  for (const [kind, { find, yieldsTo = [] }] of Object.entries(all)) {
    const explanation = find(miss);
    if (explanation && !yieldsTo.some((other) => all[other]!.find(miss)))
      return { kind, miss, ...explanation };
  }
  throw new Error('the last rules must explain every miss');
}

export function wordCause(
  cause: { kind: string; evidence: unknown; service?: string },
  occurred: Occurred,
): Wording {
  const all: Record<string, Pick<MissRule<unknown>, 'word'>> = { ...getRules(), ...furtherRules };
  const wording = all[cause.kind]!.word(cause, occurred);
  return listAddedDiagnoses().reduce(
    (before, { reword }) => reword?.(cause, occurred, before) ?? before,
    wording,
  );
}
