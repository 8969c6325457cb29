import { defaultProbeTimeoutMs } from '../../model/history/measures/workload.ts';
import { formatClients } from '../../reports/clients.ts';
import { intact } from '../../runner/experiment/expectation.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';
import { runSelected } from '../../session/run-selected.ts';
import { getUse } from '../extensions.ts';
import type { Command } from './definitions/index.ts';

/** Many clients share the machine with the cluster. */
const probeIntervalMs = 100;
const warmUpAtMostMs = 45_000;

/** `clients`: the same failures with every client library. */
export const clients: Command<'clients'> = async (flags, terminal) => {
  // The clients of a run are many, and what they leave in a cluster could delay those of the next run.
  const defaults = {
    client: 'all',
    clusters: 'fresh',
    ...(flags.experiment.length === 0 && { suite: 'clients' as const }),
  } as const;
  const variation = { change: compareOnly, format: formatClients, use: getUse('clients') } as const;
  return (await runSelected({ ...defaults, ...flags }, terminal, variation)).status;
};

/**
 * The limits of an experiment are for a cluster with few clients. What must hold with many is that no record
 * is lost.
 */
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
