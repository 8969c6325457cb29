import { availableParallelism } from 'node:os';
import { StartError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import type { Say } from '../../../base/say.ts';
import { formatBytes, formatRate } from '../../../base/text/bytes.ts';
import type { Admin } from '../../../kafka/requests/admin.ts';
import { trackProcessors } from '../../../kafka/workloads/observers/test-machine.ts';
import { type Cluster, isExisting, withAbilities } from '../../../model/cluster/cluster.ts';
import type { Emit, RunClock } from '../../../model/history/clock.ts';
import type { LoadSample, LoadShape, LoadTotals } from '../events.ts';
import { areConsumersBehind, areProducersBehind } from '../measure/samples.ts';
import { explainLackOfSpace } from './disk-space.ts';
import { driveGenerators, spawnGenerator } from './generator.ts';
import type { LoadTask } from './messages.ts';
import { observeBrokerCpus, observeReplicas, sampleReplicas } from './observe.ts';
import { createLoadTopic } from './topic.ts';
import { judgeWarmUp } from './warm-up.ts';

/** The background load of a run, as faults and steps use it. */
interface LoadControl {
  topic: string;
  /**
   * Waits until no producer, consumer or replica of the load has been behind for `forMs`.
   * @param atMostMs after this time and `forMs`, it returns anyway
   */
  waitUntilCaughtUp(atMostMs: number, forMs: number): Promise<void>;
}

declare module '../../../base/extension-types.ts' {
  interface AddedControls {
    load?: LoadControl | undefined;
  }
}

interface LoadContext {
  cluster: Cluster;
  admin: Admin;
  clock: RunClock;
  /** Records an event without showing it. */
  emitQuietly: Emit;
  emit: Emit;
  progress: Say;
  signal: AbortSignal;
}

interface LoadRequest {
  shape: LoadShape;
  topicConfig: Readonly<Record<string, string>>;
  /** If it is given, the generators run in pods of this image. */
  image: string | undefined;
  requestTimeoutsMs: LoadTask['requestTimeoutsMs'];
  /** For the check of the free disk space. */
  expectedMs: number;
}

/** While the load runs, the disks must have room for this many more seconds of it. */
const spaceForSeconds = 10;
const fillStallsAfterMs = 60_000;

export const describeLoadStart = (bytesPerSecond: number): string =>
  `starting a load of ${formatRate(bytesPerSecond)}`;

/**
 * Returns when the topic is filled, and the cluster holds the rate.
 * @throws StartError if the disks are too small, or the rate is too high
 */
export async function startLoad(
  context: LoadContext,
  request: LoadRequest,
): Promise<LoadControl & AsyncDisposable> {
  const { cluster, admin, clock, emit, emitQuietly, progress, signal } = context;
  const { shape, topicConfig, image, requestTimeoutsMs } = request;
  await using cleanUp = new AsyncDisposableStack();
  const topic = await createLoadTopic(admin, cluster.topology, shape, topicConfig, signal);
  await requireSpace(context, topic, request);

  if (image !== undefined) progress('starting the pods of the load');
  const podCount = Math.min(shape.brokers, shape.partitions);
  const pods = cleanUp.use(
    image === undefined
      ? undefined
      : await withAbilities(cluster, 'loadPods').loadPods.start(image, podCount, signal),
  );

  const state = { behindAtNs: 0, isRunning: false };
  const samples: LoadSample[] = [];
  let failure: string | undefined;
  const fail = (what: string) => {
    if (failure === undefined && state.isRunning)
      emit({ kind: 'trouble', ofMethod: true, task: 'environment', what });
    failure ??= what;
    void generator[Symbol.asyncDispose]();
  };
  const readProcessors = trackProcessors(cluster);
  const onTotals = (totals: LoadTotals) => {
    // Pods do not need the processors of this machine.
    const machineBusy = pods ? 0 : Number((1 - (readProcessors()?.idle ?? 1)).toFixed(2));
    const sample = { ...totals, machineBusy };
    emitQuietly({ kind: 'load', ...sample });
    if (!state.isRunning) samples.push(sample);
    if (areProducersBehind(sample) || areConsumersBehind(sample, shape)) state.behindAtNs = clock.now();
  };
  const generator = cleanUp.use(
    driveGenerators(
      pods?.programs ?? [spawnGenerator()],
      cluster.clientAccess,
      { ...shape, topic, requestTimeoutsMs },
      {
        onTotals,
        onUsage: (usage) => emitQuietly({ kind: 'budget', of: 'load', ...usage }),
        onFailure: fail,
      },
    ),
  );

  const end = new AbortController();
  const observation = { clock, emit: emitQuietly, signal: end.signal };
  const observers = [
    observeBrokerCpus(cluster, observation),
    observeReplicas(cluster, topic, observation, ({ brokers, disks }) => {
      if (brokers.some(({ outOfSync }) => outOfSync > 0)) state.behindAtNs = clock.now();
      const lack = explainLackOfSpace(disks, spaceForSeconds * shape.bytesPerSecond, isExisting(cluster));
      if (lack !== undefined) fail(`the load was stopped, because ${lack}`);
    }),
  ];
  cleanUp.defer(async () => {
    end.abort();
    await Promise.all(observers);
  });

  const waitFor = async <T>(check: () => T) => {
    const checkUnlessFailed = async () => {
      if (failure !== undefined) throw new StartError(failure);
      return check();
    };
    return await waitUntil(checkUnlessFailed, { atMostMs: Infinity, signal });
  };
  if (shape.dataBytes > 0) progress(`writing ${formatBytes(shape.dataBytes)} of data`);
  let filled = { bytes: 0, atNs: clock.now() };
  await waitFor(() => {
    const bytes = generator.getFilledBytes();
    if (bytes > filled.bytes) filled = { bytes, atNs: clock.now() };
    if (clock.now() - filled.atNs > fillStallsAfterMs * 1e6)
      fail(`Kafka accepts no more data after ${formatBytes(bytes)}`);
    return generator.isFilled();
  });
  if (shape.capacity !== null) await withAbilities(cluster, 'capacity').capacity.limit(shape.capacity);

  progress(describeLoadStart(shape.bytesPerSecond));
  emitQuietly({
    kind: 'load-began',
    ...shape,
    processors: cluster.engine?.processors ?? availableParallelism(),
  });
  readProcessors();
  generator.run();
  const verdict = await waitFor(() => judgeWarmUp(samples, shape));
  if (typeof verdict === 'string') throw new StartError(verdict);
  state.isRunning = true;

  const resources = cleanUp.move();
  return {
    topic,
    async waitUntilCaughtUp(atMostMs, forMs) {
      const hasCaughtUp = async () => failure !== undefined || clock.now() - state.behindAtNs >= forMs * 1e6;
      await waitUntil(hasCaughtUp, { atMostMs: atMostMs + forMs, signal });
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}

/** @throws StartError if the load could fill a disk */
export async function requireSpace(
  { cluster, admin, emit }: LoadContext,
  topic: string,
  { shape, expectedMs }: LoadRequest,
): Promise<void> {
  const { disks } = await sampleReplicas(admin, topic);
  if (disks.length === 0) {
    if (isExisting(cluster))
      throw new StartError(
        'the load could fill the disks, because the brokers do not report their free space; give your login the permission to describe the cluster, or run without --load and --data',
      );
    return emit({ kind: 'note', what: 'the free disk space is not checked, because no broker reported it' });
  }
  const bytes = shape.dataBytes + (shape.bytesPerSecond * expectedMs) / 1_000;
  const lack = explainLackOfSpace(disks, bytes, isExisting(cluster));
  if (lack !== undefined)
    throw new StartError(`${lack}; use a lower --load${shape.dataBytes > 0 ? ', or less --data' : ''}`);
}
