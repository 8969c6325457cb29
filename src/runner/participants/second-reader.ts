/**
 * If the kafkajs group of a run stops short of the end, a consumer of another library decides whether that
 * is Kafka's failure. kafkajs can silently stop fetching a partition.
 */
import { waitUntil } from '../../base/promises.ts';
import { platformatic } from '../../kafka/clients/platformatic.ts';
import { nameGroup, startGroup } from '../../kafka/workloads/consumer.ts';
import type { Scene } from '../loop/scene.ts';

const name = 'second-reader';

/**
 * Reads the topic in a new group with the same coordinator, and records a note if that fails too.
 * @param ends by partition, the offset to reach
 */
export async function readAgain(scene: Scene, ends: ReadonlyMap<number, number>): Promise<void> {
  const { cluster, topic, clock, emit, signal } = scene;
  const { workload, catchUpAtMostMs } = scene.experiment;
  const groupId = nameGroup(name, scene.group);
  const ignore = (): void => {};
  const group = await startGroup(clock, {
    kind: 'deliver',
    process: name,
    groupId,
    record: ignore,
    signal,
    open: (reports, limit) =>
      platformatic.read!({
        ...reports,
        cluster,
        topic,
        groupId,
        clientId: groupId,
        settings: {},
        log: ignore,
        onCrash: ignore,
        access: cluster.clientAccess,
        readUncommitted: workload.isolation === 'uncommitted',
        signal: limit,
      }),
  }).catch(() => signal.throwIfAborted());
  await using stopping = new AsyncDisposableStack();
  stopping.defer(async () => await group?.stop());
  if (group && (await waitUntil(async () => group.hasReached(ends), { atMostMs: catchUpAtMostMs, signal })))
    return;
  const what = `a new consumer group with ${platformatic.name} could not read the test topic to its end either`;
  emit({ kind: 'note', what, qualifiesFault: true, confirmsUndelivered: true });
}
