/** Starts the clients that an experiment's workload describes. */

import { UsageError } from '../base/errors.ts';
import { allSettledOrThrow, waitUntil } from '../base/promises.ts';
import { findLibrary } from '../clients/index.ts';
import { kafkajs } from '../clients/kafkajs.ts';
import { toOwnNames } from '../clients/library-settings.ts';
import type { Access } from '../cluster/access.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Settings } from '../cluster/settings.ts';
import { findNodes } from '../cluster/topology.ts';
import type { Entry } from '../history/entry.ts';
import { probeWorkload, zoneWorkloads } from '../history/measures/workload.ts';
import type { Acks as WireAcks } from '../kafka/attempt.ts';
import { isCoordinated } from '../kafka/group-offsets.ts';
import { type ApplicationOptions, startReader, startWriter } from '../workloads/application.ts';
import { type RunningGroup, startConsumer } from '../workloads/consumer.ts';
import { probesAt, zoneIntervalMs } from '../workloads/probes.ts';
import type { Experiment } from './experiment.ts';
import { type ClientsContext, startOptionalClients } from './optional-clients.ts';
import { firstIntervalMs } from './warm-up.ts';
import {
  type Acks,
  type Application,
  countProbedPartitions,
  hasOwnGroup,
  mergeClientSettings,
} from './workload.ts';

/** After this time the consumer starts anyway; its error says what is wrong. */
const coordinatedWithinMs = 10_000;
/** Longer than any interval of applications. */
const noticeableNs = 2e9;
/** Requests that wait in an outage take the memory and the connections of the brokers. */
const gentleInFlight = 4;
const onTheWire: Record<Acks, WireAcks> = { all: -1, 1: 1, 0: 0 };

/** Adds each client to `cleanUp` as soon as it runs, so that it stops even if the next one cannot start. */
export async function startClients(
  context: ClientsContext,
  { workload, topic: shape }: Experiment,
  settings: Settings,
  cleanUp: AsyncDisposableStack,
) {
  const { admin, cluster, clock, topic, group, record, signal } = context;
  const clientSettings = mergeClientSettings(workload, settings);
  const { clientAccess: access, topology, watched } = cluster;
  const probed = countProbedPartitions(shape.partitions, topology);
  const partitions = Array.from({ length: probed }, (_, partition) => partition);
  const target = { access, topic };
  const findBrokerIn = (place: Access) => (server: string) =>
    findNodes(topology, 'broker')[place.bootstrapServers.indexOf(server)]?.id;
  const perPartition = { partitions, brokerAt: watched?.brokerAt ?? findBrokerIn(access), record };

  const stops: (() => Promise<void>)[] = [];
  const addWriter = (writer: { stop(): Promise<void> }) => {
    let stopping: Promise<void> | undefined;
    const stopOnce = () => {
      stopping ??= writer.stop();
      return stopping;
    };
    stops.push(stopOnce);
    cleanUp.defer(stopOnce);
  };

  const readUncommitted = workload.isolation === 'uncommitted';
  const { intervalMs = firstIntervalMs(probed) } = workload;
  const single = {
    ...target,
    ...perPartition,
    intervalMs,
    acks: onTheWire[workload.acks],
    isolation: `read_${workload.isolation}`,
    giveUpAfterMs: workload.probeTimeoutMs,
    ...(watched && { isGentle: true, maxInFlight: gentleInFlight }),
  } as const;
  const probes = probesAt(clock, single);
  // Without a group coordinator, kafkajs retries with growing pauses, and the probe delays the brokers while
  // they create the offsets topic.
  const hasConsumer = workload.consumer ?? true;
  await waitUntil(async () => !hasConsumer || (await isCoordinated(admin.connections, group, topic)), {
    atMostMs: coordinatedWithinMs,
    signal,
  });
  // A new group delays its first member for three seconds. Meanwhile the probe warms up the brokers.
  const [consuming, probing, reading] = await Promise.allSettled([
    !hasConsumer
      ? undefined
      : startConsumer(clock, {
          ...target,
          groupId: group,
          members: workload.members,
          readUncommitted,
          settings: toOwnNames(kafkajs, clientSettings.consumer),
          record,
          signal,
        }),
    probes.startWriter(probeWorkload),
    probes.startReader('reader'),
  ]);
  if (consuming.status === 'fulfilled') cleanUp.defer(() => consuming.value?.stop());
  if (probing.status === 'fulfilled') addWriter(probing.value);
  if (reading.status === 'fulfilled') addWriter(reading.value);
  if (consuming.status === 'rejected') throw consuming.reason;
  if (probing.status === 'rejected') throw probing.reason;
  if (reading.status === 'rejected') throw reading.reason;
  const [consumer, probe, reader] = [consuming.value, probing.value, reading.value];

  const groups: RunningGroup[] = consumer === undefined ? [] : [consumer];
  /**
   * When each process of an application was to send its last acknowledged record, and when the user's application, which may be slow,
   * served its last call; in ns since the run began.
   */
  const lastServedNs = new Map<string, number>();
  const recordServed = (kind: 'produce' | 'call') => (entry: Entry) => {
    if (entry.type === 'operation' && entry.kind === kind && entry.outcome === 'ok')
      lastServedNs.set(entry.process, kind === 'call' ? clock.now() : entry.scheduledNs);
    record(entry);
  };
  const isServed = (lastNs: number) => clock.now() - lastNs < noticeableNs;
  // At once, because a group delays its first member for three seconds.
  await allSettledOrThrow(
    workload.applications.flatMap((application) => {
      const library = findLibrary(application)!;
      const place = findPlace(cluster, application, clientSettings);
      const options: ApplicationOptions = {
        ...target,
        ...perPartition,
        ...application,
        // The Java client chooses partitions by the hash of a key, among all.
        ...(library.javaVersion !== undefined && {
          partitions: Array.from({ length: shape.partitions }, (_, i) => i),
        }),
        cluster,
        library,
        groupOfRun: group,
        readUncommitted,
        signal,
        ...place,
        acks: onTheWire[application.acks],
        logFolder: context.logFolder,
        record: recordServed('produce'),
      };
      const write = async () => addWriter(await startWriter(clock, options));
      const read = async () => {
        const joined = await startReader(clock, options);
        cleanUp.defer(joined.stop);
        groups.push(joined);
      };
      return [
        ...(library.write === undefined ? [] : [write()]),
        ...(hasOwnGroup(application) ? [read()] : []),
      ];
    }),
  );

  await allSettledOrThrow(
    Array.from(cluster.zones ?? [], async ([zone, access]) => {
      const names = zoneWorkloads(zone);
      const brokerAt = findBrokerIn(access);
      const probes = probesAt(clock, { ...single, access, brokerAt, intervalMs: zoneIntervalMs });
      addWriter(await probes.startWriter(names.writer));
      addWriter(await probes.startReader(names.reader));
    }),
  );

  await startOptionalClients({ ...context, record: recordServed('call') }, workload, perPartition, addWriter);

  return {
    consumer,
    probe: {
      ...probe,
      changeInterval(intervalMs: number) {
        probe.changeInterval(intervalMs);
        reader.changeInterval(intervalMs);
      },
    },
    /** Stops all clients except the consumer groups. */
    async stopWriting() {
      await Promise.all(stops.map((stop) => stop()));
    },
    /** Whether every application writes to each partition, and that of the user answers, without a noticeable pause. */
    areApplicationsServed: () => [...lastServedNs.values()].every(isServed),
    isAppServed: () => workload.app === undefined || isServed(lastServedNs.get('app') ?? 0),
    /** Whether every group has got all records below these offsets (by partition). */
    hasReadUpTo: (offsets: ReadonlyMap<number, number>) => groups.every((group) => group.hasReached(offsets)),
    async stopReading() {
      await Promise.all(groups.map((group) => group.stop()));
    },
  };
}

/** How an application gets in, and its settings: both depend on its zone. */
function findPlace(
  { clientAccess, zones }: Cluster,
  { zone, client }: Application,
  settings: ApplicationOptions['settings'],
): Pick<ApplicationOptions, 'access' | 'settings'> {
  if (zone === undefined) return { access: clientAccess, settings };
  const access = zones?.get(zone);
  if (access === undefined)
    throw new UsageError(`${client} cannot run in zone ${zone}: the cluster has no such zone`);
  return { access, settings: { ...settings, consumer: { ...settings.consumer, 'client.rack': zone } } };
}
