/**
 * A simulated cluster for the parts of an upgrade. Its operations also say when a node serves, and when an
 * action is recorded.
 */
import { vi } from 'vitest';
import type { UpgradeAction, UpgradeContext } from '../../../../src/jobs/upgrade/run/upgrade-context.ts';
import { withAbilities } from '../../../../src/model/cluster/cluster.ts';
import type { Coordination } from '../../../../src/model/cluster/migration.ts';
import { findNode } from '../../../../src/model/cluster/topology.ts';
import { SimulatedCluster, useSimulatedTime } from '../../../faults/simulated-cluster.ts';
import { adminOf, clusterOf } from '../../../faults/simulated-driver.ts';

export class UpgradeScene extends SimulatedCluster {
  active = 'controller-1';
  readonly actions: UpgradeAction[] = [];
  readonly interruption = new AbortController();
  override onServing = (name: string) => this.record(`${name} serves`);

  readonly context: UpgradeContext = {
    cluster: withAbilities(clusterOf(this), 'processes', 'logs', 'replacement', 'java'),
    admin: adminOf(this),
    signal: this.interruption.signal,
    activeController: async () => findNode(this.topology, this.active),
    exercise: async () => {},
    pauseWork: () => undefined,
    observeStep: () => undefined,
    recordAction: (action) => {
      this.actions.push(action);
      this.record(`recorded ${action.node ?? action.phase}`);
    },
  };

  /** Operations that change the cluster. */
  get changes(): string[] {
    return this.operations.filter((operation) => !/ serves$|^recorded /.test(operation));
  }
}

/** @param changes nodes that are no longer, or not yet, as at boot */
export function migratingCluster(changes: Record<string, Coordination> = {}): UpgradeScene {
  const scene = new UpgradeScene('zk-to-kraft');
  scene.elected = 'broker-1';
  for (const [name, by] of Object.entries(changes)) scene.admit(name, by);
  return scene;
}

/** Fakes timers, and also timeouts of signals. */
export function useFakeTime(): void {
  useSimulatedTime();
  vi.spyOn(AbortSignal, 'timeout').mockImplementation((ms) => {
    const late = new AbortController();
    setTimeout(() => late.abort(new DOMException('timeout', 'TimeoutError')), ms);
    return late.signal;
  });
}
