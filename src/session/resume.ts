/** Resumes a suite that was interrupted: its folder has the results so far. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '../base/errors.ts';
import { createTopology } from '../cluster/topology.ts';
import { readResults } from '../results/read-results.ts';
import type { Result, Results } from '../results/results.ts';
import type { Run } from '../results/run-json.ts';
import { toShape } from '../features/load/run/options.ts';
import { hasSameSettings, type Planned } from '../runner/suite/plan.ts';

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
  if (!results.every((each) => each.kafkaVersion === kafkaVersion && isResultOf(planned[each.index], each))) {
    throw new UsageError(
      `${folder} contains the results of a different ${kind}; use the same options as that ${kind} to resume it, or use another folder`,
    );
  }
  return results.filter(({ outcome }) => outcome !== 'not run');
}

const isResultOf = (planned: Planned | undefined, result: Result) =>
  planned?.experiment.name === result.experiment &&
  planned.mode === result.mode &&
  planned.n === result.n &&
  hasSameSettings(planned, result) &&
  (result.run === undefined || isAsPlanned(result.run, planned));

/** Whether a run had the planned load and nodes. Otherwise it cannot be compared with the remaining runs. */
function isAsPlanned({ workload, cluster, load }: Run, { experiment, mode, sizes }: Planned): boolean {
  const { acks, intervalMs = workload.intervalMs, applications } = experiment.workload;
  const clientsOf = (items: readonly { client: string }[]) => items.map(({ client }) => client).join();
  const namesOf = (items: readonly { name: string }[]) => items.map(({ name }) => name).join();
  const wanted = experiment.workload.load;
  const { brokers = 0, replicationFactor = 0 } = load?.requested ?? {};
  return (
    isDeepStrictEqual(load?.requested, wanted && toShape(wanted, brokers, replicationFactor)) &&
    (workload.topicPartitions ?? workload.partitions) === experiment.topic.partitions &&
    workload.acks === acks &&
    workload.intervalMs === intervalMs &&
    clientsOf(workload.applications) === clientsOf(applications) &&
    namesOf(cluster.nodes) === namesOf(createTopology(mode, sizes).nodes)
  );
}
