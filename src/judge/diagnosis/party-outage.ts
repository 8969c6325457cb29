/** The longest judged outage of Kafka, of the team's clients or of its service, with its limit. */

import type { Party } from '../extensions/feature.ts';
import { findServiceFacts } from '../extensions/installed.ts';
import type { Run } from '../formats/run-json.ts';
import { getThresholdMs, isOutageOngoing } from '../numbers/measures.ts';
import { getValueWithoutStart } from '../numbers/outage-parts.ts';
import { listJudgedOutages, listLimits } from '../verdicts/objectives/limits.ts';
import { type AnyOutcome, countOutcomes } from '../verdicts/outcomes.ts';

export interface PartyOutage {
  party: Party;
  /** Without the start of a node; null if it is unknown. */
  ms: number | null;
  limitMs: number | undefined;
  /** The worst outcome of the checks of this party's outages. */
  outcome: AnyOutcome;
  isOngoing: boolean;
  /** A shorter outage looks like normal operation. */
  noticeableMs: number;
}

/** A healthy service has shorter pauses, too. */
const normalPauseMs = 1_000;

/** With less than two inputs per second, a partition has longer pauses although nothing is waiting. */
const getIdleMs = (run: Run, measure: string): number =>
  measure === 'service.silenceMs' &&
  findServiceFacts(run)!.partitions * 2 > (run.workload.service?.rate ?? Infinity)
    ? 2 * normalPauseMs
    : 0;

const isSparse = (measure: string): boolean => /^(admin|newClients)\./.test(measure);
const isForced = ({ objectives }: Run): boolean => Boolean(objectives?.forcesOutage);
const isLimited = (run: Run): boolean => !isForced(run);

/** @returns null if the runs judged no outage of this party */
export const findPartyOutage = (runs: readonly Run[], party: Party): PartyOutage | null =>
  findLongestOutage(runs.filter(isLimited), party);

/** The same for runs whose experiment decides how long the outage lasts, so that no limit applies. */
export const findForcedOutage = (runs: readonly Run[], party: Party): PartyOutage | null =>
  findLongestOutage(runs.filter(isForced), party);

function findLongestOutage(runs: readonly Run[], party: Party): PartyOutage | null {
  const outages = runs
    .flatMap((run) =>
      listJudgedOutages(run)
        .filter((each) => each.party === party)
        .map(({ measure }) => ({ run, measure, ms: getValueWithoutStart(run, measure) })),
    )
    // Admin requests are so far apart that their threshold would hide the outages of writes and reads.
    .filter(({ measure, ms }) => !isSparse(measure) || ms !== 0)
    .sort((a, b) => (b.ms ?? Infinity) - (a.ms ?? Infinity));
  const [longest] = outages;
  if (longest === undefined) return null;
  const { ms } = longest;
  const checks = outages.flatMap(({ run, measure }) =>
    run.expectations.filter((each) => each.measure === measure),
  );
  const outcome = countOutcomes(checks)[0]?.outcome ?? 'passed';
  return {
    party,
    ms,
    limitMs: listLimits(longest.run).get(longest.measure),
    outcome,
    isOngoing: outages.some(({ run, measure }) => isOutageOngoing(run, measure)),
    noticeableMs: Math.max(
      normalPauseMs,
      ...outages.map(({ run, measure }) => getThresholdMs(run, measure) || getIdleMs(run, measure)),
    ),
  };
}
