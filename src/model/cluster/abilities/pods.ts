import type { RemoteProgram } from '../../../base/remote-program.ts';
import type { Node } from '../topology.ts';
import type { Switches } from './switches.ts';

export interface PodState {
  name: string;
  /** A pod that replaces another one has the same name, but a new UID. */
  uid: string;
  address: string | undefined;
  /** The Kubernetes node. */
  host: string | undefined;
  /** According to the pod's own readiness probe. */
  isReady: boolean;
  /** It was deleted, and is shutting down. */
  isEnding: boolean;
  /** How long its StatefulSet wants it to be ready before a rolling restart goes on (`minReadySeconds`). */
  minReadyMs?: number;
  /** Its StatefulSet creates it only when the pods before it are ready (`OrderedReady`). */
  startsInOrder?: boolean;
}

/**
 * Nodes in pods. Each way to remove a pod is an ability of its own, because it needs a permission of its own.
 */
export interface Pods {
  /** @returns undefined between the end of a pod and the creation of the next one */
  describe(node: Node): PodState | undefined;
}

export interface PodDeletion {
  /** Does not wait until the pod is gone. */
  delete(pod: PodState): Promise<void>;
}

export interface Evictions {
  /** @returns false if the disruption budget does not allow it now */
  evict(pod: PodState): Promise<boolean>;
}

export interface Drains {
  /** `on` cordons the Kubernetes node and begins to evict its pods, and `off` uncordons it. */
  drain(
    node: Node,
    host: string,
  ): Switches & {
    /** @throws EnvironmentError if the drain has failed */
    isDrained(): Promise<boolean>;
  };
  uncordon(host: string): Promise<void>;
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
