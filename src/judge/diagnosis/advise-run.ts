/** Applies the model of timeouts to a stored run. */

import { UsageError } from '../../base/errors.ts';
import { splitByRole } from '../../model/cluster/client-timeouts.ts';
import { findServiceFacts } from '../extensions/installed.ts';
import type { Objectives } from '../formats/objectives.ts';
import type { Run } from '../formats/run-json.ts';
import type { TeamTraits } from '../formats/team-traits.ts';
import { type Advice, advise } from '../timeouts/advise.ts';
import type { Team } from '../timeouts/team.ts';

export interface RunAdvice {
  team: Team;
  advice: Advice[];
}

/** @returns undefined unless the run had the team's limit for failures, and timeouts that can be read */
export function adviseRun(run: Run): RunAdvice | undefined {
  const { objectives, mode, workload, setup, serviceSoftware } = run;
  if (
    objectives?.maxOutageMs === undefined ||
    objectives.isPlanned ||
    mode === 'zk-to-kraft' ||
    mode === 'unknown'
  )
    return undefined;
  const { clients, maxOutageMs, traits = inferTraits(run) } = objectives;
  // The test producers get these two as options.
  const { acks, idempotent } = workload.applications[0] ?? {};
  const ofFile = {
    ...(acks !== undefined && { acks }),
    ...(idempotent !== undefined && { 'enable.idempotence': `${idempotent}` }),
    ...workload.clientSettings,
  };
  const settings = { ...setup?.settings, ...splitByRole(ofFile, setup?.settings ?? {}) };
  const accepted = traits.accepted ?? inferAccepted(objectives);
  const service = findServiceFacts(run);
  const team: Team = {
    ...traits,
    accepted,
    mode,
    kafkaVersion: run.kafkaVersion,
    settings,
    clients,
    serviceSoftware,
    serviceClients: service?.delayingClients,
    silentRequest: service?.silentRequest,
  };
  try {
    return { team, advice: advise(team, maxOutageMs) };
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}

/** Earlier versions stored whom an acceptance covers only in the runs to which it applied. */
const inferAccepted = ({ traits, accepted }: Objectives): TeamTraits['accepted'] =>
  Object.entries(traits?.acceptedMs ?? {}).map(([name, maxOutageMs]) => ({
    experiment: name === 'all' ? undefined : name,
    maxOutageMs,
    of: accepted.find((each) => each.maxOutageMs === maxOutageMs)?.of,
  }));

/** Earlier versions did not store the traits. */
function inferTraits(run: Run): TeamTraits {
  const { workload, cluster } = run;
  return {
    transactions: findServiceFacts(run)?.isAtLeastOnce ? 'none' : undefined,
    hasService:
      (workload.serviceHealth ?? workload.service) !== undefined && workload.service?.known === undefined,
    hasClientFile: workload.clientSettings !== undefined,
    hasZones: cluster.nodes.some(({ rack }) => rack),
    hasSafeMinIsr: (workload.minIsr ?? 1) > 1,
  };
}
