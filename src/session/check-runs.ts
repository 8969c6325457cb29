/** The last check before a session opens. A dry run ends after it, so both refuse the same. */

import { StartError, UsageError } from '../base/errors.ts';
import { explainMissingProgram } from '../base/missing-program.ts';
import { explainUnmet } from '../model/cluster/abilities/index.ts';
import type { WantedCluster } from '../model/cluster/wanted-cluster.ts';
import { type ClusterFacts, refuseRun } from '../runner/experiment/refuse-run.ts';
import { inspectParticipants, listClusterNeeds, listDeclarations } from '../runner/participants/index.ts';
import type { Planned } from '../runner/suite/plan.ts';
import { askEngineForLimits, readKafkaSettings, type Surroundings } from './ask-engine.ts';
import { tryFaults } from './try-engine.ts';

export interface CheckedRuns {
  /** Each run that cannot start has its `refusal`. */
  runs: Planned[];
  /** How the team's service will be started. */
  serviceLines: string[];
  /** What a real run would still check on this machine. */
  warnings: string[];
}

/**
 * @throws UsageError if no run can start, or if the engine cannot cause a fault
 * @throws the errors of `checkServices`
 */
export async function checkRuns(
  planned: readonly Planned[],
  cluster: WantedCluster,
  surroundings: Surroundings,
): Promise<CheckedRuns> {
  const serviceLines = await checkServices(planned, surroundings);
  const warnings: string[] = [];
  const answers = new Map<string, ReturnType<ClusterFacts['readSettings']>>();
  const missingImages = new Set<string>();
  const facts: ClusterFacts = {
    ...cluster.running,
    kafkaVersion: cluster.kafkaVersion,
    async readSettings(version, of) {
      const key = `${version} ${of}`;
      const known = await answers.getOrInsertComputed(key, () =>
        readKafkaSettings(cluster, of, surroundings, version),
      );
      if (known === undefined) missingImages.add(version);
      return known;
    },
  };
  const errors = await Array.fromAsync(planned, (run) => findRefusal(run, facts));
  if (errors.every((error) => error !== undefined)) throw errors[0];
  // The settings of the built-in experiments need no such warning.
  const hasOwnSettings =
    cluster.setup !== undefined || Object.keys(cluster.settings).length > 0 || planned.some(({ set }) => set);
  for (const version of hasOwnSettings ? missingImages : [])
    warnings.push(
      `not checked: whether Kafka ${version} accepts your settings, because its image is not on this machine yet`,
    );
  const missing = await tryFaults(planned, cluster, surroundings);
  if (missing === undefined)
    warnings.push(
      'not checked: whether the engine supports these faults, because that needs a running engine with the Toxiproxy image',
    );
  const limits = await askEngineForLimits(planned, cluster);
  for (const { experiment } of planned) {
    const unmet = explainUnmet(listClusterNeeds(experiment), { ...limits, ...missing });
    if (unmet !== undefined) throw new UsageError(`${experiment.name} cannot run on this cluster: ${unmet}`);
  }
  const runs = planned.map((run, i) => (errors[i] ? { ...run, refusal: errors[i].message } : run));
  return { runs, serviceLines, warnings };
}

async function findRefusal(run: Planned, facts: ClusterFacts): Promise<UsageError | undefined> {
  try {
    await refuseRun(run, facts);
    return undefined;
  } catch (error) {
    if (error instanceof UsageError) return error;
    throw error;
  }
}

/**
 * @returns how the team's service will be started
 * @throws UsageError if the service is described wrongly
 * @throws StartError if its program is missing
 */
export async function checkServices(
  planned: readonly Pick<Planned, 'experiment'>[],
  { signal }: Pick<Surroundings, 'signal'>,
): Promise<string[]> {
  const serviceLines = await inspectParticipants(planned, signal);
  const commands = planned.flatMap(({ experiment }) =>
    listDeclarations(experiment).map(({ command }) => command),
  );
  for (const command of new Set(commands)) {
    const problem = command && explainMissingProgram(command);
    if (problem) throw new StartError(`your service cannot start: ${problem}`);
  }
  return serviceLines;
}
