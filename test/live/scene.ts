/** A cluster with a topic, for tests of faults. */
import { expect } from 'vitest';
import { waitUntil } from '../../src/base/promises.ts';
import { bootCluster, newClusterId } from '../../src/drivers/docker/boot.ts';
import type { BootOptions } from '../../src/drivers/docker/boot-options.ts';
import { removeCluster } from '../../src/drivers/docker/engine/leftovers.ts';
import { findKafkaImage } from '../../src/drivers/docker/images/kafka-image.ts';
import { findToxiproxyImage } from '../../src/drivers/docker/images/toxiproxy-image.ts';
import type { ActiveFault, FaultContext } from '../../src/faults/fault.ts';
import { type Admin, openAdmin } from '../../src/kafka/requests/admin.ts';
import type { AbilityName } from '../../src/model/cluster/abilities/index.ts';
import type { ClusterWith } from '../../src/model/cluster/cluster.ts';
import { defaultSizes, type Mode, type Sizes } from '../../src/model/cluster/mode.ts';
import { createTopology, findBroker, type Node } from '../../src/model/cluster/topology.ts';
import type { Evidence } from '../../src/model/history/entry.ts';
import { waitForFullIsr, waitForHealth } from '../../src/runner/conditions.ts';
import { docker } from './engine.ts';

const say = () => {};
const topic = 'effects';

export interface LiveScene extends FaultContext<AbilityName> {
  /** The leader of partition 0, as a node. */
  leader(): Promise<Node>;
  remove(): Promise<void>;
}

/** Boots a cluster of the mode with a topic of three partitions, three replicas each. */
export async function liveScene(
  mode: Mode,
  options: Partial<BootOptions> & { sizes?: Partial<Sizes>; kafka?: string } = {},
): Promise<LiveScene> {
  const { sizes, kafka = '3.9.2', ...rest } = options;
  const image = await findKafkaImage(docker, { version: kafka, say });
  const toxiproxyImage = await findToxiproxyImage(docker, { say });
  const topology = createTopology(mode, { ...defaultSizes, ...sizes });
  const { signal } = new AbortController();
  const cluster = await bootCluster(
    docker,
    newClusterId(),
    { topology, image, toxiproxyImage, settings: {}, ...rest },
    signal,
  );
  const admin = openAdmin(cluster.access, 'kafka-chaos-test');
  await admin.createTopic({
    name: topic,
    partitions: 3,
    replicationFactor: 3,
    config: { 'min.insync.replicas': '2' },
  });
  await waitForFullIsr(admin, topic, 60_000, signal);
  return {
    cluster: cluster as ClusterWith<AbilityName>,
    admin,
    topic,
    signal,
    leader: async () => findBroker(topology, await leaderOf(admin, 0)),
    async remove() {
      await admin.close();
      await removeCluster(docker, cluster.id);
    },
  };
}

async function leaderOf(admin: Admin, partition: number): Promise<number> {
  const { partitions } = await admin.topicState(topic);
  return partitions.find((each) => each.partition === partition)!.leader!;
}

/** Heals a fault, and waits until the cluster is healthy. */
export async function heal(scene: LiveScene, fault: ActiveFault): Promise<Evidence> {
  await fault.undo();
  const evidence = await fault.awaitHealed();
  expect(Object.keys(evidence).length).toBeGreaterThan(0);
  expect((await waitForHealth(scene, 60_000)).health).toHaveProperty('evidence');
  return evidence;
}

/** The log of a node since a time, in seconds since 1970. */
export async function logOf({ cluster }: LiveScene, node: Node, since: number): Promise<string> {
  const log = await docker
    .getContainer(cluster.replacement.identify(node))
    .logs({ stdout: true, stderr: true, since });
  return log.toString();
}

/** Waits until a condition is true. `what` names it in the error. */
export async function eventually(
  what: string,
  condition: () => Promise<boolean>,
  withinMs = 60_000,
): Promise<void> {
  if (await waitUntil(condition, { atMostMs: withinMs })) return;
  throw new Error(`within ${withinMs / 1000} s it did not come to this: ${what}`);
}
