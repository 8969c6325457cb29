/** The life cycle of everything that takes part in a run. The numbers are those of the steps in run.ts. */
import type { Say } from '../../base/say.ts';
import type { FaultContext } from '../../faults/fault.ts';
import type { RunningGroup } from '../../workloads/consumer.ts';
import type { RunningWorkload } from '../../workloads/open-loop.ts';
import type { Workload } from '../experiment/workload.ts';
import type { Scene } from '../loop/scene.ts';

/** An entry of the list in index.ts. */
export interface ParticipantKind<Prepared = unknown> {
  /** By default it starts when the probe and the entries before it are running. */
  starts?: 'before-probe' | 'beside-probe';
  /** Before 1: does what takes long or can fail, so that no cluster boots in vain. */
  prepare?(workload: Workload, say: Say): Promise<Prepared>;
  /** 4: starts it, if the run has asked for it. */
  start(scene: Scene, join: Join, prepared: Prepared): Promise<void>;
}

/**
 * Adds a participant to the run. Call it as soon as something runs, so that it is stopped even if the next
 * thing cannot start.
 */
export type Join = (participant: Participant) => void;

/** It is disposed however the run ends. The other members are used in this order, until the run ends. */
export interface Participant extends AsyncDisposable {
  /** 6: how faults and steps can reach it. */
  controls?: Pick<FaultContext, 'consumerGate' | 'pipeline' | 'listAppTopics' | 'load' | 'mirror'>;
  /** 6: stops or resumes its writes, and keeps its connections. */
  setIdle?(isIdle: boolean): void;
  /** 7: the run waits up to a minute until this is true for all participants. */
  isServed?(): boolean;
  /** 7: reports trouble if it has not recovered by then. Only in a cluster that has recovered. */
  checkRecovery?(): void;
  /** 8: records what it has observed, while the load is still running. */
  collect?(): Promise<void>;
  /** 8: ends its load. */
  stopWriting?(): Promise<void>;
  /** 8: finishes its work on what was written. This and the next two need a cluster that can be read. */
  catchUp?(): Promise<void>;
  /**
   * 8: whether it has received all records of the run's topic below these offsets (by partition), or never
   * will.
   */
  hasFinishedReading?(offsets: ReadonlyMap<number, number>): boolean;
  /** 8: leaves its consumer group before the final read. */
  stopReading?(): Promise<void>;
}

/** A client that sends requests until the load ends. */
export function asWriter(client: RunningWorkload): Participant {
  let stopping: Promise<void> | undefined;
  const stopOnce = () => {
    stopping ??= client.stop();
    return stopping;
  };
  return { stopWriting: stopOnce, [Symbol.asyncDispose]: stopOnce };
}

/** A consumer group that has to receive all records of the run's topic. */
export function asReader({ hasReached, hasExited, stop }: RunningGroup): Participant {
  return {
    hasFinishedReading: (offsets) => hasReached(offsets) || hasExited(),
    stopReading: stop,
    [Symbol.asyncDispose]: stop,
  };
}
