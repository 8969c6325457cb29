import type { Admin } from '../../../kafka/requests/admin.ts';
import type { ClusterWith } from '../../../model/cluster/cluster.ts';
import type { Node } from '../../../model/cluster/topology.ts';
import type { BodyOf } from '../../../model/history/entry.ts';
import type { ObservedStep } from './observe-step.ts';

/** What every step of an upgrade or a migration needs. */
export interface UpgradeContext {
  cluster: ClusterWith<'processes' | 'logs' | 'replacement' | 'java'>;
  admin: Admin;
  /** Aborts when the run is interrupted. */
  signal: AbortSignal;
  activeController(): Promise<Node | undefined>;
  /**
   * Some defects need old and new nodes in certain roles, and chance is not enough in such a short roll. Does
   * nothing without a past, or during a fault.
   * @param when for a finding, such as "after the restart of broker-1"
   */
  exercise(when: string): Promise<void>;
  /** Lets background work wait while nodes start, so that their JVMs get the processors. */
  pauseWork(): Disposable | undefined;
  /** Call it before a step. @returns undefined if the run repeats no step */
  observeStep(): ObservedStep | undefined;
  /**
   * Writes a completed action to the history. Call it as soon as the action is complete: its time is taken
   * then.
   */
  recordAction(action: UpgradeAction): void;
}

export type UpgradeAction = Omit<BodyOf<'action'>, 'kind' | 'tookMs'>;
