/** Moves leaders before the measurement, so that a fault hits only the roles that it is meant to hit. */

import { isExisting } from '../../model/cluster/cluster.ts';
import { listFaults } from '../method.ts';
import type { ClusterView } from '../targets/cluster-view.ts';
import { gatherCoordinators } from '../targets/coordinators.ts';
import { findTargetedLeaders, separateRoles } from '../targets/roles.ts';
import type { Scene } from './scene.ts';

/** Call it before the run's clients start. A cluster that others use keeps its coordinators. */
export async function moveCoordinators(scene: Scene, view: ClusterView): Promise<void> {
  const { workload, method } = scene.experiment;
  if (workload.isLight && !isExisting(scene.cluster))
    await gatherCoordinators(listFaults(method), view, scene);
}

/** @returns when the last one was moved, in ns since the run began */
export async function moveTargetedLeaders(
  scene: Scene,
  view: ClusterView,
  serviceGroup: string | undefined,
): Promise<number | undefined> {
  const { allowOtherRoles, method } = scene.experiment;
  let movedAtNs: number | undefined;
  for (const partition of allowOtherRoles ? [] : findTargetedLeaders(listFaults(method))) {
    const what = await separateRoles(partition, view, scene, serviceGroup);
    if (what === undefined) continue;
    scene.note(what);
    movedAtNs = scene.clock.now();
  }
  return movedAtNs;
}
