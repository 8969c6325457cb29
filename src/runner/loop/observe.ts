/** Chooses what the observers of a run follow. */

import { takeUsage } from '../../kafka/requests/budget/broker-budget.ts';
import { startObservers } from '../../kafka/workloads/observers/index.ts';
import { listSeededTopics } from '../method.ts';
import { hasService } from '../participants/index.ts';
import type { RunPlan } from './plan.ts';
import type { Scene } from './scene.ts';

/** A team's broker settings decide how these are replicated. */
const internalTopics = ['__consumer_offsets', '__transaction_state'];

export function observeCluster(scene: Scene, { topics }: RunPlan): AsyncDisposable {
  const { cluster, topic, group, logFolder, clock, record } = scene;
  const { method, workload } = scene.experiment;
  const ofSetup = topics === undefined ? [] : [...topics.map(({ name }) => name), ...internalTopics];
  const observed = {
    topic,
    group: workload.consumer === false ? undefined : group,
    requests: workload.requestLog === true,
    seeded: [...listSeededTopics(method), ...ofSetup],
    followsNew: topics !== undefined && hasService(scene.experiment),
  };
  return startObservers(cluster, observed, logFolder, clock, record);
}

/** Records what the brokers of the cluster have got from kafka-chaos since their last run. */
export function recordBudget({ cluster: { access, clientAccess, zones }, emitQuietly }: Scene): void {
  const servers = [access, clientAccess, ...(zones?.values() ?? [])].flatMap((each) => each.bootstrapServers);
  emitQuietly({ kind: 'budget', of: 'run', ...takeUsage(servers) });
}
