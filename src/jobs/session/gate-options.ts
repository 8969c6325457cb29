/** `run --since` and `--accept-worse`. */
import { existsSync } from 'node:fs';
import { findSuccessor } from '../../base/compatibility/names.ts';
import { UsageError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { suggestNames } from '../../base/text/suggest.ts';
import { formatTimestamp, pluralize } from '../../base/text/words.ts';
import { buildBaseline } from '../../judge/analysis/gate/read-baseline.ts';
import type { Results } from '../../judge/formats/suite-json.ts';
import { findSuites } from '../../judge/storage/read-results.ts';
import type { Planned } from '../../runner/suite/plan.ts';

export interface Gate {
  baseline: Results;
  /** The names of the experiments whose results replace their baseline. */
  accepted: string[];
}

interface GateFlags {
  since?: string | undefined;
  acceptWorse?: readonly string[] | undefined;
  keep?: boolean | undefined;
  explain?: boolean | undefined;
}

/** @throws UsageError if the options contradict each other, or if the earlier results are damaged */
export function readGate(flags: GateFlags, wholePlan: readonly Planned[], say: Say): Gate | undefined {
  const { since, acceptWorse = [], keep, explain } = flags;
  if (since === undefined) {
    if (acceptWorse.length === 0) return undefined;
    throw new UsageError(
      '--accept-worse changes the baseline of --since; add --since with the earlier results',
    );
  }
  if (since === '') throw new UsageError('--since is empty; specify the folder with the earlier results');
  if (keep || explain)
    throw new UsageError(
      `--since cannot be combined with ${keep ? '--keep' : '--explain'}; remove one of them`,
    );
  const accepted = readAccepted(acceptWorse, wholePlan);
  const baseline = buildBaseline(existsSync(since) ? findSuites(since) : [], say);
  const { results, startedAt } = baseline;
  say(
    results.length === 0
      ? `there is no baseline in ${since} yet, so no outage can count as worse`
      : `the baseline has ${pluralize(results.length, 'run')}, up to the night of ${formatTimestamp(startedAt)}`,
  );
  return { baseline, accepted };
}

/** An empty value accepts nothing, so that a CI job can pass a variable that is usually empty. */
function readAccepted(values: readonly string[], wholePlan: readonly Planned[]): string[] {
  const planned = [...new Set(wholePlan.map(({ experiment }) => experiment.name))];
  const names = values
    .flatMap((value) => value.match(/[^\s,]+/g) ?? [])
    .map((name) => (planned.includes(name) ? name : findSuccessor(name)));
  if (names.includes('all')) return planned;
  const unknown = names.find((name) => !planned.includes(name));
  if (unknown === undefined) return names;
  throw new UsageError(
    `--accept-worse names ${unknown}, which is not among the experiments that will run; ${suggestNames(unknown, planned) || 'specify experiment names, or "all"'}`,
  );
}
