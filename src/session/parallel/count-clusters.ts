/** How many clusters run at a time, unless the user says so. */

import { max } from 'd3-array';
import type { MachineSize } from '../../model/cluster/driver.ts';
import { createTopology, hasStandby } from '../../model/cluster/topology.ts';
import { listLibraries } from '../../runner/experiment/workload.ts';
import { expandMethod, letsOthersEndNodes } from '../../runner/method.ts';
import { findBusy, hasService } from '../../runner/participants/index.ts';
import type { Planned } from '../../runner/suite/plan.ts';
import { planParts } from '../../runner/turns/plan-parts.ts';
import { processorsWhenBusy } from './timetable.ts';

/** A broker takes 270 to 340 MB under the probe. */
const bytesPerProcess = 400 * 1024 ** 2;
/** With fewer, the latencies of a cluster show the load of the others. */
const processorsPerCluster = 2;

/**
 * Services and commands may use fixed ports and shared databases, and a load measures the speed of the whole
 * machine.
 */
export const needsWholeMachine = ({ experiment }: Pick<Planned, 'experiment'>): boolean =>
  hasService(experiment) || letsOthersEndNodes(experiment.method) || findBusy(experiment) !== undefined;

function countProcesses({ experiment, mode, sizes }: Planned): number {
  const topology = createTopology(mode, sizes);
  const ofKafka = hasStandby(topology) ? 2 * topology.nodes.length + 1 : topology.nodes.length;
  // The probe has a process too.
  return ofKafka + listLibraries(experiment.workload).length + 1;
}

export function countClusters(planned: readonly Planned[], seed: number, machine: MachineSize): number {
  const { processors, memoryBytes } = machine;
  // On a smaller machine, the other clusters slow down a restart, and many runs have to be repeated.
  if (processors < 2 * processorsWhenBusy) return 1;
  const runs = planned.filter((each) => !needsWholeMachine(each));
  const processes = max(runs, countProcesses) ?? 1;
  const busy = runs.filter(({ experiment }) =>
    planParts(experiment, expandMethod(experiment.method, seed)).some(
      ({ demand, ms }) => demand === 'busy' && ms === Infinity,
    ),
  );
  const most = Math.min(
    runs.length - busy.length + Math.min(busy.length, Math.floor(processors / processorsWhenBusy)),
    Math.floor(processors / processorsPerCluster),
    Math.floor(memoryBytes / (processes * bytesPerProcess)),
  );
  return Math.max(1, most);
}
