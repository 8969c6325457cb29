import type { RemoteProgram } from '../../base/remote-program.ts';

/** The background load of a run, as faults and steps use it. */
export interface LoadControl {
  topic: string;
  /**
   * Waits until no producer, consumer or replica of the load has been behind for `forMs`.
   * @param atMostMs after this time and `forMs`, it returns anyway
   */
  waitUntilCaughtUp(atMostMs: number, forMs: number): Promise<void>;
}

export interface LoadPods {
  /**
   * Starts load generators inside the cluster's Kubernetes. Disposing of the result deletes their pods.
   * @throws StartError if they cannot start
   */
  start(
    image: string,
    count: number,
    signal: AbortSignal,
  ): Promise<AsyncDisposable & { programs: RemoteProgram[] }>;
}
