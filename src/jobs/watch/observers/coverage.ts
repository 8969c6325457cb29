/**
 * Probes every broker that leads the user's partitions. A broker that joins gets a probed partition in one
 * more topic.
 */

import { openAdmin } from '../../../kafka/requests/admin.ts';
import { rawProducer } from '../../../kafka/requests/raw-producer.ts';
import { fetchMetadata } from '../../../kafka/requests/request.ts';
import { type Probe, startProbe } from '../../../kafka/workloads/probe.ts';
import type { Access } from '../../../model/cluster/access.ts';
import { namePartition, type Partition } from '../../../model/cluster/partitions.ts';
import type { Operation } from '../../../model/history/entry.ts';
import { defaultProbeTimeoutMs } from '../../../model/history/measures/workload.ts';
import { countPlacedByKafka, createSpreadTopic } from '../placement.ts';
import type { WatchPlan } from '../plan.ts';
import type { ObserverContext, Snapshot } from './context.ts';

/** Brokers usually join together, and then share a topic. */
const mostExtraTopics = 5;
/** Creating a topic and connecting to it takes less. */
const toleratedNs = 5e9;

interface CoverageOptions {
  plan: WatchPlan;
  access: Access;
  /** Whether the partition belongs to the user. */
  counts(partition: Partition): boolean;
  /** The names of the partitions that are written now. */
  listProbed(): Iterable<string>;
  onWrite(partition: string, write: Operation): void;
  getIntervalMs(): number;
}

export function coverBrokers(
  context: ObserverContext,
  { plan, access, counts, listProbed, onWrite, getIntervalMs }: CoverageOptions,
) {
  const { clock, emit, signal } = context;
  const probes: Probe[] = [];
  /** The brokers for which a topic was created. */
  const served = new Set(plan.cluster.brokers.map(({ id }) => id));
  /** By broker, how long it has led partitions of the user without being probed. */
  const uncoveredNs = new Map<number, number>();
  let lastNs: number | undefined;
  let extraTopics = 0;
  let extending: Promise<void> | undefined;
  let failure: string | undefined;

  const extend = async () => {
    await using admin = openAdmin(access, 'kafka-chaos');
    const metadata = await admin.connections.sendToAny((connection) => fetchMetadata(connection, []));
    const brokers = metadata.brokers.map(({ nodeId, rack }) => ({ id: nodeId, rack: rack ?? null }));
    const name = `${plan.topic.name}-${++extraTopics + 1}`;
    const placedByKafka = countPlacedByKafka(brokers, plan.topic.mayAddPartitions);
    await createSpreadTopic(
      admin,
      { ...plan.topic, name, partitions: brokers.length, placedByKafka },
      brokers,
      signal,
    );
    const state = await admin.topicState(name);
    const ofNewBrokers = state.partitions.filter(({ replicas }) => !served.has(replicas[0]!));
    for (const { replicas } of ofNewBrokers) served.add(replicas[0]!);
    if (ofNewBrokers.length === 0) return;
    const gently = { giveUpAfterMs: defaultProbeTimeoutMs, isGentle: true };
    const producer = await rawProducer({ access, topic: name, clientId: 'kafka-chaos-probe', ...gently });
    probes.push(
      startProbe(clock, {
        producer,
        partitions: ofNewBrokers.map(({ partition }) => partition),
        intervalMs: getIntervalMs(),
        maxInFlight: 4,
        brokerAt: (server) => state.brokers.find((each) => each.server === server)?.id,
        record: (write) => onWrite(namePartition(name, write.partition), write),
      }),
    );
  };

  return {
    add({ askedNs, brokers, partitions }: Snapshot): void {
      lastNs ??= askedNs;
      const ofUser = [...partitions.values()].filter(counts);
      // After a restart, a broker is a follower until the next preferred leader election. Writes with
      // acks=all still pass through it.
      const covered = new Set(
        [...listProbed()].flatMap((name) => {
          const { leader = null, replicas = [] } = partitions.get(name) ?? {};
          return [leader, replicas[0]];
        }),
      );
      for (const broker of new Set(ofUser.map(({ leader }) => leader)).difference(covered)) {
        if (broker !== null) uncoveredNs.set(broker, (uncoveredNs.get(broker) ?? 0) + askedNs - lastNs);
      }
      lastNs = askedNs;
      // The test topics leave an empty broker, so it needs another one if it gets replicas later.
      const holders = new Set(partitions.values().flatMap(({ replicas }) => replicas));
      if (extending === undefined) for (const id of served.difference(holders)) served.delete(id);
      const isNew = (id: number) => brokers.has(id) && !served.has(id);
      const mayExtend = plan.topic.isNew && extending === undefined && extraTopics < mostExtraTopics;
      if (!mayExtend || !ofUser.some(({ replicas }) => replicas.some(isNew))) return;
      extending = extend()
        .catch(({ message }: Error) => {
          failure = message;
        })
        .finally(() => {
          extending = undefined;
        });
    },
    conclude(): void {
      const uncovered = [...uncoveredNs].filter(([, ns]) => ns > toleratedNs).map(([id]) => id);
      emit({
        kind: 'unprobed-brokers',
        brokers: uncovered.sort((a, b) => a - b),
        reason: failure ?? explainUncovered(plan),
      });
    },
    async [Symbol.asyncDispose]() {
      await extending;
      await Promise.all(probes.map((probe) => probe.stop()));
    },
  };
}

function explainUncovered({ topic }: WatchPlan): string {
  const cause = 'the test topic has no partition leader on the listed brokers';
  if (!topic.isNew) return `${cause}; give topic ${topic.name} a partition leader on every broker`;
  return topic.mayAddPartitions
    ? cause
    : `${cause}; grant Alter on topics with the prefix kafka-chaos-, so that kafka-chaos can add partitions`;
}
