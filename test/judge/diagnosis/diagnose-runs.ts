/** Runs of a team as literals, and their diagnosis. */

import { type Diagnosis, diagnose } from '../../../src/judge/diagnosis/diagnose.ts';
import type { Objectives } from '../../../src/judge/formats/objectives.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import type { Results } from '../../../src/judge/formats/suite-json.ts';
import type { Topic } from '../../../src/judge/numbers/fragile-topics.ts';
import { decideRun } from '../../../src/judge/verdicts/decide-run.ts';
import { judgeExpectations } from '../../../src/judge/verdicts/expectations.ts';
import { addObjectives } from '../../../src/judge/verdicts/objectives/expectations.ts';
import { explainOutages } from '../../../src/judge/verdicts/objectives/implied-limits.ts';
import { listJudgedOutages } from '../../../src/judge/verdicts/objectives/limits.ts';
import { literalResult, literalResults, literalRun } from '../literal-results.ts';

const own = [
  { name: 'recovers', measure: 'outages.untilHealed', equals: 0 },
  { name: 'nothing lost', measure: 'safety.lost', equals: 0 },
] as const;
const usual: Objectives = { maxOutageMs: 15_000, limits: {}, clients: [], forcesOutage: false, accepted: [] };
export const accept = (weakness: Partial<Objectives['accepted'][number]>) => ({
  accepted: [{ limits: {}, topics: [], why: 'known', ...weakness }],
});

export function judge(
  outageMs: number,
  changes: Partial<Run> = {},
  objectives: Partial<Objectives> = {},
): Run {
  const ofTeam = { setup: { settings: {}, topics: [] }, objectives: { ...usual, ...objectives } };
  const measured = literalRun({ ...ofTeam, ...changes }, outageMs);
  const run = { ...measured, explainedOutages: explainOutages(measured, listJudgedOutages(measured)) };
  return decideRun({ ...run, expectations: judgeExpectations(addObjectives(own, run), run) });
}

export function withTopics(...topics: Partial<Topic>[]): Partial<Run> {
  const none = { partitions: 0, forMs: 0 };
  const single = { topic: 'audit', replicationFactor: 1, minIsr: 1, offlineMs: 4_000, refusedMs: 0 };
  const affected = topics.map((topic) => ({ ...single, ...topic }));
  return {
    otherTopics: {
      partitions: 9,
      offline: none,
      underMinIsr: none,
      underReplicated: none,
      groups: [],
      affected,
    },
  };
}

/** A night in which each run is an experiment of its own. */
export const toNight = (...runs: Run[]): Results =>
  literalResults(
    runs.map((run, index) =>
      literalResult({ index, experiment: `failure-${index}`, outcome: run.outcome, run }),
    ),
  );

export const diagnoseRuns = (...runs: Run[]): Diagnosis => diagnose(toNight(...runs));

/** The team's Java producer gives up on this many records. */
export function dropRecords(dropped: number): Run {
  const safety = { lost: 0, dropped, duplicates: 0, reordered: 0 };
  return judge(
    9_000,
    { clients: { java: { ...literalRun(), longestSendMs: 5_000, safety } } },
    { clients: ['java'] },
  );
}
