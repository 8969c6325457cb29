/** Moves the leaders that will be targets of faults away from brokers with another role. roles.ts says why. */
import type { ClusterView } from '../cluster-view.ts';
import { listFaults } from '../method.ts';
import { findTargetedLeaders, separateRoles } from '../roles.ts';
import type { Scene } from './scene.ts';

/** @returns when the last one was moved, in ns since the run began */
export async function moveTargetedLeaders(scene: Scene, view: ClusterView): Promise<number | undefined> {
  const { allowOtherRoles, method } = scene.experiment;
  let movedAtNs: number | undefined;
  for (const partition of allowOtherRoles ? [] : findTargetedLeaders(listFaults(method))) {
    const what = await separateRoles(partition, view, scene);
    if (what === undefined) continue;
    scene.note(what);
    movedAtNs = scene.clock.now();
  }
  return movedAtNs;
}
