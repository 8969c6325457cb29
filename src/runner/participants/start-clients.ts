import { isDefect } from '../../base/errors.ts';
import { waitUntil } from '../../base/promises.ts';
import { kafkajs } from '../../kafka/clients/kafkajs.ts';
import { toOwnNames } from '../../kafka/clients/library-settings.ts';
import { getConnectTimeoutMs } from '../../kafka/requests/budget/budgeted-connection.ts';
import { isCoordinated } from '../../kafka/requests/group-offsets.ts';
import { type RunningConsumer, startConsumer } from '../../kafka/workloads/consumer.ts';
import type { Probe } from '../../kafka/workloads/probe.ts';
import { probesAt } from '../../kafka/workloads/probes.ts';
import { isExisting } from '../../model/cluster/cluster.ts';
import { probeWorkload } from '../../model/history/measures/workload.ts';
import { mergeClientSettings } from '../experiment/workload.ts';
import type { Scene } from '../loop/scene.ts';
import { asReader, asWriter, type Join, type Participant } from './participant.ts';
import { readAgain } from './second-reader.ts';
import { describeProbe } from './targets.ts';

/** After this time the consumer starts anyway; its error says what is wrong. */
const coordinatedWithinMs = 10_000;

/** Starts the clients of every run: the probe, which writes and reads, and a consumer group. */
export async function startClients(
  scene: Scene,
  join: Join,
): Promise<{ probe: Probe; consumer: RunningConsumer | undefined }> {
  const { admin, topic, group, clock, signal } = scene;
  const hasConsumer = scene.experiment.workload.consumer ?? true;
  // Without a group coordinator, kafkajs retries with growing pauses, and the probe delays the brokers while
  // they create the offsets topic.
  await waitUntil(async () => !hasConsumer || (await isCoordinated(admin.connections, group, topic)), {
    atMostMs: coordinatedWithinMs,
    signal,
  });

  // A new group delays its first member for three seconds. Meanwhile the probe warms up the brokers.
  const probes = probesAt(clock, describeProbe(scene));
  const starting = [
    hasConsumer ? joinGroup(scene) : undefined,
    probes.startWriter(probeWorkload),
    probes.startReader('reader'),
  ] as const;
  const [consuming, ...probing] = await Promise.allSettled(starting);
  if (consuming.status === 'fulfilled' && consuming.value !== undefined)
    join(asGroupOfRun(scene, consuming.value));
  for (const each of probing) if (each.status === 'fulfilled') join(asWriter(each.value));
  const [consumer, writer, reader] = await Promise.all(starting);

  const changeInterval = (intervalMs: number) => {
    writer.changeInterval(intervalMs);
    reader.changeInterval(intervalMs);
  };
  return { consumer, probe: { ...writer, changeInterval } };
}

const isKafkajsTested = ({ experiment }: Scene): boolean =>
  experiment.workload.applications.some(({ client, reads = true }) => client === kafkajs.name && reads);

function asGroupOfRun(scene: Scene, consumer: RunningConsumer): Participant {
  return {
    ...asReader(consumer),
    get controls() {
      return { consumerGate: consumer.getGate(), clientGroups: isKafkajsTested(scene) ? [consumer] : [] };
    },
    async explainUnread(ends) {
      // The verdict of a watch does not need this group.
      if (consumer.hasReached(ends) || isKafkajsTested(scene) || scene.cluster.watched !== undefined) return;
      await readAgain(scene, ends);
    },
  };
}

async function joinGroup(scene: Scene): Promise<RunningConsumer | undefined> {
  const { cluster, topic, group, experiment, settings, clock, record, emit, signal } = scene;
  const { workload } = experiment;
  // By default, kafkajs gives up a TLS handshake after a second, and starts another one.
  const patience = isExisting(cluster) && {
    'socket.connection.setup.timeout.ms': String(getConnectTimeoutMs(cluster.clientAccess)),
  };
  try {
    return await startConsumer(clock, {
      topic,
      record,
      signal,
      access: cluster.clientAccess,
      groupId: group,
      members: workload.members,
      // Unless kafkajs itself is tested, a defect of kafkajs must not look like records that Kafka withheld.
      isSupervised: !isKafkajsTested(scene),
      readUncommitted: workload.isolation === 'uncommitted',
      settings: toOwnNames(kafkajs, {
        ...patience,
        ...mergeClientSettings(workload, settings, kafkajs.name).consumer,
      }),
    });
  } catch (error) {
    // Experiments have expectations about this group, but the verdict of a watch does not need it.
    if (cluster.watched === undefined || signal.aborted || isDefect(error)) throw error;
    const what = `kafka-chaos measures without its own consumer group: ${(error as Error).message}`;
    emit({ kind: 'note', what, qualifiesFault: true });
    return undefined;
  }
}
