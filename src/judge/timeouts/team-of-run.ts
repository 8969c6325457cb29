/** The team whose timeouts a stored run had. */

import { splitByRole } from '../../model/cluster/client-timeouts.ts';
import { findServiceFacts } from '../extensions/installed.ts';
import type { Objectives } from '../formats/objectives.ts';
import type { MeasuredRun } from '../formats/run-json.ts';
import type { TeamTraits } from '../formats/team-traits.ts';
import type { Team } from './team.ts';

/** @returns undefined if the run had no objectives, or no single mode */
export function readTeamOfRun(run: MeasuredRun): Team | undefined {
  const { objectives, mode, workload, setup, serviceSoftware } = run;
  if (objectives === undefined || mode === 'zk-to-kraft' || mode === 'unknown') return undefined;
  const { clients, traits = inferTraits(run) } = objectives;
  // The test producers get these two as options.
  const { acks, idempotent } = workload.applications[0] ?? {};
  const ofFile = {
    ...(acks !== undefined && { acks }),
    ...(idempotent !== undefined && { 'enable.idempotence': `${idempotent}` }),
    ...workload.clientSettings,
  };
  const service = findServiceFacts(run);
  return {
    ...traits,
    accepted: traits.accepted ?? inferAccepted(objectives),
    mode,
    kafkaVersion: run.kafkaVersion,
    settings: { ...setup?.settings, ...splitByRole(ofFile, setup?.settings ?? {}) },
    clients,
    serviceSoftware,
    serviceClients: service?.delayingClients,
    silentRequest: service?.silentRequest,
  };
}

/** Earlier versions stored whom an acceptance covers only in the runs to which it applied. */
const inferAccepted = ({ traits, accepted }: Objectives): TeamTraits['accepted'] =>
  Object.entries(traits?.acceptedMs ?? {}).map(([name, maxOutageMs]) => ({
    experiment: name === 'all' ? undefined : name,
    maxOutageMs,
    of: accepted.find((each) => each.maxOutageMs === maxOutageMs)?.of,
  }));

/** Earlier versions did not store the traits. */
function inferTraits(run: MeasuredRun): TeamTraits {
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
