/** How long the steps of an upgrade take on two CPUs, with the work that is proved after each restart. */

import { compareVersions } from '../../../model/cluster/mode.ts';
import { findNodes, type Topology } from '../../../model/cluster/topology.ts';
import { listSteps, type Part, type PlannedStep } from '../model/plan.ts';

const usualMs = {
  controller: 6_000,
  broker: 10_000,
  /** It cannot register before its old session has expired. */
  kraftBroker: 15_000,
  startOfControllers: 8_000,
  check: 2_000,
};

/** @returns a time for each action that the part records */
export function estimatePartMs(part: Part, topology: Topology): number[] {
  const { mode } = topology;
  const brokers = findNodes(topology, 'broker');
  const estimateMs = (step: PlannedStep, index: number): number => {
    if (step.what === 'raise-protocol') return brokers.length * usualMs.broker;
    if (step.node === undefined)
      return step.what === 'migrate' && step.phase === 'controllers'
        ? usualMs.startOfControllers
        : usualMs.check;
    if (!brokers.some(({ name }) => name === step.node)) return usualMs.controller;
    if (step.what !== 'roll') return usualMs.broker;
    const hasZooKeeper = mode.startsWith('zk') && compareVersions(step.kafka, '4.0') < 0;
    // A broker that is the active controller comes last, and restarts twice.
    const restarts = (hasZooKeeper || mode === 'kraft-combined') && index === brokers.length - 1 ? 2 : 1;
    return restarts * (hasZooKeeper ? usualMs.broker : usualMs.kraftBroker);
  };
  const nodes = topology.nodes.filter(({ isSpare }) => !isSpare);
  return listSteps([part], nodes).flat().map(estimateMs);
}
