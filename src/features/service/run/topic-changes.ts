import { EnvironmentError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import { findTopics } from '../../../kafka/requests/own-resources.ts';
import { getLibrary, identifyLibraries } from '../../../model/cluster/libraries/index.ts';
import { getTopic, namePartition } from '../../../model/cluster/partitions.ts';
import type { GrowthObstacle } from '../events.ts';
import { writeUnjudged } from './odd-inputs.ts';
import { type RunState, reopenTopics } from './run-state.ts';
import type { TopicChanges } from './service-control.ts';
import type { WarmService } from './warm-service.ts';
import { untilFlowing } from './warm-up.ts';

/** Keeps the inputs and the outputs of a service in step with the faults that change its topics. */
export function followTopicChanges(state: RunState): TopicChanges & { hasChanged(): boolean } {
  const { service } = state;
  const { currentRun, wire, admin, inputs, outputs, pending, format, group, patienceMs, signal } = service;
  let added: string[] = [];
  let lookupsBefore = 0;
  let isReplaced = false;
  return {
    hasChanged: () => isReplaced || added.length > 0,
    async canGrow() {
      const obstacle = await findObstacle(state.service);
      if (obstacle !== undefined) currentRun.emit({ kind: 'partitions-added', sources: [], obstacle });
      return obstacle === undefined;
    },
    async useNewPartitions(sizes) {
      for (const [name, size] of Object.entries(sizes)) {
        const { partitions } = await admin.topicState(name);
        if (partitions.filter(({ leader }) => leader !== null).length < size) return false;
      }
      added = state.service.read.flatMap(({ name, firstOffsets }) =>
        Array.from({ length: sizes[name] ?? 0 }, (_, each) => namePartition(name, each)).slice(
          firstOffsets.size,
        ),
      );
      if (added.length === 0) return true;
      lookupsBefore = wire.seen.lookups;
      currentRun.emit({ kind: 'partitions-added', sources: added });
      format.keys?.retireAll();
      inputs.sender.usePartitions?.(added);
      await outputs.followNewPartitions();
      await service.followed?.followNewPartitions();
      return true;
    },
    async untilNoticed(atMostMs) {
      const isNoticed = async (): Promise<boolean> =>
        added.every(
          (source) =>
            state.group?.listMembers().some(({ partitions }) => partitions.includes(source)) ||
            wire.seen.sources.has(source),
        );
      if (group !== undefined || wire.seen.sources.size > 0)
        return await waitUntil(isNoticed, { atMostMs, signal });
      await untilRoundIsSent(service);
      return await untilFlowing(service, atMostMs);
    },
    mayNoticeLater() {
      const consumers = [...wire.seen.clients.values()].filter((each) => each.group !== undefined);
      const libraries = identifyLibraries(consumers).map(({ library }) => getLibrary(library ?? 'other'));
      if (libraries.length === 1 && libraries[0]!.ignoresNewPartitions) return false;
      const isLibrdkafka = libraries.includes(getLibrary('librdkafka'));
      const refreshMs = Number(
        service.clientSettings?.consumer[
          isLibrdkafka ? 'topic.metadata.refresh.interval.ms' : 'metadata.max.age.ms'
        ],
      );
      // sarama needs up to two intervals. Without a lookup, the service does not use the stated interval.
      return !(2 * refreshMs <= patienceMs && wire.seen.lookups > lookupsBefore);
    },
    explainUndeletable() {
      if (!inputs.isPaused()) throw new EnvironmentError('first use scale-inputs with factor 0');
      if (format.check !== undefined) return 'your "check" function needs all inputs';
      if (service.read.length === 0) return 'kafka-chaos knows no topic that your service reads';
      if (service.otherReader !== undefined) return `only ${service.otherReader} reads the input topic`;
      return pending.listMissing().length > 0 ? 'your service had not handled its last inputs' : undefined;
    },
    writeUnjudged: () => writeUnjudged(state.service),
    async reopen(options) {
      isReplaced ||= options?.isReplaced === true;
      await reopenTopics(state);
      await inputs.sender.reconnect?.();
    },
  };
}

/** Waits until each key has had another input. */
async function untilRoundIsSent({ pending, format, patienceMs, signal }: WarmService): Promise<void> {
  const last = pending.next() + format.round;
  await waitUntil(async () => pending.next() >= last, { atMostMs: patienceMs, signal });
}

async function findObstacle(service: WarmService): Promise<GrowthObstacle | undefined> {
  const { admin, wire, format, group, relay, inputTopics, read } = service;
  const isOfStreams = (topic: string): boolean =>
    topic.startsWith(`${group}-`) && /-(changelog|repartition)$/.test(topic);
  if (format.check !== undefined || (await findTopics(admin)).some(isOfStreams)) return 'state';
  // Further down a chain, kafka-chaos cannot send inputs to the new partitions.
  if (read[0]?.name !== (relay ?? inputTopics[0])?.name) return 'other-reader';
  const fetched = [...wire.seen.sources].map(getTopic);
  const isReader = wire.seen.clients.size === 0 || read.every(({ name }) => fetched.includes(name));
  return read.length > 0 && isReader ? undefined : 'other-reader';
}
