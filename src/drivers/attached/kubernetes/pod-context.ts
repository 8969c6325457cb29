import type { RemoteProgram } from '../../../base/remote-program.ts';
import type { Topology } from '../../../model/cluster/topology.ts';
import type { PodContainer } from '../cluster-file.ts';
import type { FollowedPods } from './follow-pods.ts';
import type { HelperContainers } from './helper-containers.ts';
import type { Kubectl } from './kubectl.ts';
import type { Limits } from './limits.ts';

export interface PodContext {
  kubectl: Kubectl;
  pods: FollowedPods;
  helpers: HelperContainers;
  limits: Limits;
  topology: Topology;
  /** The pod of each node that has one, by the name of the node. */
  places: ReadonlyMap<string, PodContainer>;
  /** The UIDs of the pods that this process has deleted, evicted or drained. */
  removedUids: Set<string>;
  /** Tells the reader of the results how Kubernetes has changed what was measured. */
  remark(what: string): void;
  /** Makes the run inconclusive. @param what the beginning of a sentence that goes on with the time */
  fail(what: string): void;
}

/**
 * A fault lasts as long as its program. If that ends early, the run would measure a fault that is no longer
 * there.
 * @param what such as "the pause"
 */
export function guardProgram(
  { pods, removedUids, fail }: PodContext,
  place: PodContainer,
  program: RemoteProgram,
  what: string,
): RemoteProgram {
  const uid = pods.get(place.name)?.metadata.uid ?? '';
  let isWanted = true;
  void program.ended.then((lastError) => {
    if (!isWanted || removedUids.has(uid)) return;
    const reason = /exit code 137/.test(lastError)
      ? 'its container was killed, perhaps by a liveness probe'
      : lastError;
    fail(`${what} in pod ${place.name} ended early (${reason || 'the connection of kubectl was closed'})`);
  });
  return {
    ...program,
    async end() {
      isWanted = false;
      await program.end();
    },
  };
}
