import type { RemoteProgram } from '../../base/remote-program.ts';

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
