/** Resumes a suite that was interrupted: its folder has the results so far. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '../base/errors.ts';
import { maskData } from '../base/secrets/mask-data.ts';
import type { Run } from '../judge/formats/run-json.ts';
import type { Result, Results } from '../judge/formats/suite-json.ts';
import { getIdentity } from '../judge/numbers/identity.ts';
import { readResults } from '../judge/storage/read-results.ts';
import { createTopology } from '../model/cluster/topology.ts';
import { hasSameSettings, type Planned } from '../runner/suite/plan.ts';
import { sessionExtensions } from './installed.ts';

export const readEarlierResults = (folder: string | undefined): Results | undefined =>
  folder !== undefined && existsSync(join(folder, 'suite.json')) ? readResults(folder) : undefined;

/**
 * @param kind what the user does, such as `sweep`
 * @throws UsageError unless each of the earlier results is one of the plan
 */
export function findCompletedRuns(
  planned: readonly Planned[],
  kafkaVersion: string,
  { folder, results, kind }: { folder: string; results: readonly Result[]; kind: string },
): Result[] {
  // The order of the plan may differ from that of an earlier release.
  const placed = results.map((result) => ({
    ...result,
    index: planned.findIndex((each) => isResultOf(each, result)),
  }));
  if (!placed.every((each) => each.kafkaVersion === kafkaVersion && each.index >= 0)) {
    throw new UsageError(
      `${folder} contains the results of a different ${kind}; use the same options as that ${kind} to resume it, or use another folder`,
    );
  }
  return placed.filter(({ outcome }) => outcome !== 'not run');
}

const isResultOf = (planned: Planned, result: Result) =>
  planned.experiment.name === result.experiment &&
  planned.mode === result.mode &&
  planned.n === result.n &&
  hasSameSettings(planned, result) &&
  (result.run === undefined || isAsPlanned(result.run, planned));

/**
 * Whether a run had the planned workload and nodes. Otherwise it cannot be compared with the remaining runs.
 */
function isAsPlanned(run: Run, { experiment, mode, sizes }: Planned): boolean {
  const { workload, cluster } = run;
  const { acks, intervalMs = workload.intervalMs } = experiment.workload;
  const namesOf = (items: readonly { name: string }[]) => items.map(({ name }) => name).join();
  return (
    // Stored runs have their secrets masked.
    isDeepStrictEqual(
      getIdentity(run),
      getIdentity({ ...run, ...maskData({ workload: experiment.workload }) }),
    ) &&
    sessionExtensions.every((each) => each.isAsPlanned?.(run, experiment) ?? true) &&
    (workload.topicPartitions ?? workload.partitions) === experiment.topic.partitions &&
    workload.acks === acks &&
    workload.intervalMs === intervalMs &&
    namesOf(cluster.nodes) === namesOf(createTopology(mode, sizes).nodes)
  );
}
