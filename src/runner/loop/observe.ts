/** Chooses what the observers of a run follow. */
import { startObservers } from '../../workloads/observers/index.ts';
import { listSeededTopics } from '../method.ts';
import type { Scene } from './scene.ts';

export function observeCluster(scene: Scene): AsyncDisposable {
  const { cluster, topic, group, logFolder, clock, record } = scene;
  const { method, workload } = scene.experiment;
  const observed = {
    topic,
    group: workload.consumer === false ? undefined : group,
    requests: workload.requestLog === true,
    seeded: listSeededTopics(method),
  };
  return startObservers(cluster, observed, logFolder, clock, record);
}
