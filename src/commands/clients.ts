/** `clients`: the same failures with every client library. */

import { readClientSettings } from '../access/client-settings.ts';
import { findUnusedSettings } from '../clients/check-settings.ts';
import { libraries } from '../clients/index.ts';
import { defaultProbeTimeoutMs } from '../history/measures/workload.ts';
import { formatClients } from '../reports/clients.ts';
import { oneOf } from '../request/values.ts';
import { intact } from '../runner/experiment/expectation.ts';
import type { Experiment } from '../runner/experiment/experiment.ts';
import { listLibraries } from '../runner/experiment/workload.ts';
import type { Command } from './definitions/index.ts';
import { runSelected } from './run-selected.ts';

/** Many clients share the machine with the cluster. */
const probeIntervalMs = 100;
const warmUpAtMostMs = 45_000;

export const clients: Command<'clients'> = async ({ clientConfig, ...flags }, terminal) => {
  // The clients of a run are many, and what they leave in a cluster could delay those of the next run.
  const defaults = {
    client: 'all',
    clusters: 'fresh',
    ...(flags.experiment.length === 0 && { suite: 'clients' as const }),
  } as const;
  const settings = clientConfig === undefined ? undefined : readClientSettings(clientConfig, terminal.say);
  const unused = new Set<string>();
  const change = (experiment: Experiment) => {
    const changed = configureClients(compareOnly(experiment), settings);
    const { clientSettings = {} } = changed.workload;
    const found = findUnusedSettings(clientSettings, listLibraries(changed.workload), libraries);
    const news = found.filter((name) => !unused.has(name));
    for (const name of news) unused.add(name);
    if (news.length > 0)
      terminal.say(`${clientConfig}: none of the selected client libraries supports ${news.join(', ')}`);
    return changed;
  };
  return (await runSelected({ ...defaults, ...flags }, terminal, { change, format: formatClients })).status;
};

/** @param settings of a team */
function configureClients(
  { workload, ...experiment }: Experiment,
  settings: Readonly<Record<string, string>> = {},
): Experiment {
  const {
    acks,
    'enable.idempotence': idempotent,
    ...clientSettings
  } = Object.fromEntries(
    Object.entries(settings).map(([name, value]) => [
      name.replace(/^producer\.(?=(acks|enable\.idempotence)$)/, ''),
      value,
    ]),
  );
  const applications = workload.applications.map((application) => ({
    ...application,
    ...(acks !== undefined && { acks: oneOf(['all', '1', '0'])(acks.replace('-1', 'all'), 'acks') }),
    ...(idempotent !== undefined && { idempotent: /^true$/i.test(idempotent) }),
  }));
  return { ...experiment, workload: { ...workload, applications, clientSettings } };
}

/** The limits of an experiment are for a cluster with few clients. What must hold with many is that no record is lost. */
function compareOnly({ prediction: _, ...experiment }: Experiment): Experiment {
  const { workload } = experiment;
  return {
    ...experiment,
    warmUpAtMostMs,
    // Each record is delivered to every group, so one partition is enough for a small machine.
    topic: { ...experiment.topic, partitions: 1 },
    workload: {
      ...workload,
      probeTimeoutMs: defaultProbeTimeoutMs,
      intervalMs: workload.intervalMs ?? probeIntervalMs,
    },
    expectations: [...intact],
  };
}
