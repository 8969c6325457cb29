/**
 * Leaves clients out of runs whose cluster they cannot use: share groups, for instance, need a new Kafka in
 * KRaft mode.
 */

import { UsageError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { findLibrary } from '../../kafka/clients/index.ts';
import { compareVersions, type Mode, modeNames, newestKafkaVersion } from '../../model/cluster/mode.ts';
import type { Experiment } from '../experiment/experiment.ts';
import type { Application } from '../experiment/workload.ts';

/** @throws UsageError if a client fits no run */
export function leaveOutUnfitClients<T extends { experiment: Experiment; mode: Mode }>(
  planned: readonly T[],
  kafkaVersion: string,
  say: Say,
): T[] {
  const used = new Set<string>();
  const unfit: { client: string; mode: Mode; reason: string }[] = [];
  const fit = planned.map((each) => {
    const { experiment, mode } = each;
    const { workload } = experiment;
    const applications = workload.applications.filter((application, _, all) => {
      const { client } = application;
      const reason = explainUnfit(application, all, mode, kafkaVersion);
      if (reason === undefined) used.add(client);
      else unfit.push({ client, mode, reason });
      return reason === undefined;
    });
    if (applications.length === workload.applications.length) return each;
    return { ...each, experiment: { ...experiment, workload: { ...workload, applications } } };
  });
  for (const [client, found] of Map.groupBy(unfit, (each) => each.client)) {
    const { reason } = found[0]!;
    if (used.size === 0) throw new UsageError(`the client ${client} ${reason}`);
    const names = [...new Set(found.map(({ mode }) => modeNames[mode]))].join(' and ');
    say(`${client} ${reason}, so it is skipped in the runs with ${names}`);
  }
  return fit;
}

/** @returns why a client cannot be used with a cluster, as the end of a sentence; undefined if it can */
function explainUnfit(
  application: Application,
  all: readonly Application[],
  mode: Mode,
  kafkaVersion: string,
): string | undefined {
  const { since } = findLibrary(application)!;
  if (since !== undefined && (mode === 'zk' || compareVersions(kafkaVersion, since) < 0))
    return `needs Kafka ${since} or newer in KRaft mode`;
  const isCopy = application.client === 'java4' && kafkaVersion === newestKafkaVersion;
  return isCopy && all.some(({ client }) => client === 'java')
    ? 'is the same as the client "java" with this Kafka version'
    : undefined;
}
