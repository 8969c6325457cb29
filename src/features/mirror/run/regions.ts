import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError, StartError } from '../../../base/errors.ts';
import { allSettledOrThrow, waitUntil } from '../../../base/promises.ts';
import type { Say } from '../../../base/say.ts';
import { writeAborted } from '../../../kafka/requests/aborted-records.ts';
import { type Admin, openAdmin } from '../../../kafka/requests/admin.ts';
import { isCoordinated } from '../../../kafka/requests/group-offsets.ts';
import type { TopicSpec } from '../../../kafka/requests/topics.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { BuiltProgram } from '../../../model/cluster/built-program.ts';
import { type Cluster, withAbilities } from '../../../model/cluster/cluster.ts';
import { createTopology, findNodes } from '../../../model/cluster/topology.ts';
import type { Emit, RunClock } from '../../../model/history/clock.ts';
import {
  abortedIds,
  type EffectiveSettings,
  type GroupName,
  getRefreshMs,
  getSyncIntervals,
  mapGroups,
  mirrorPartitions,
  type OffsetReset,
} from '../model.ts';
import { type Copy, compareTopics, findCopyName, followCopy, type Sampler, startSampler } from './copy.ts';
import { type MirrorMaker, startMirrorMaker } from './mirror-maker.ts';
import type { MirrorOptions } from './options.ts';
import { openPrimaryGroups, type PrimaryGroups } from './primary-groups.ts';
import { completeProperties, type Properties, readEffectiveSettings } from './properties.ts';
import { clientId, encodeId, startWriter, type Writer } from './records.ts';

export interface MirrorContext {
  cluster: Cluster;
  admin: Admin;
  clock: RunClock;
  /** Records an event without showing it. */
  emit: Emit;
  note(what: string): void;
  progress: Say;
  logFolder: string;
  signal: AbortSignal;
}

interface MirrorRequest {
  options: MirrorOptions;
  /** The team's settings, with those of `--set`. */
  settings: Properties;
  /** Starts MirrorMaker's main class. */
  program: BuiltProgram;
  /** The names of the topic and the groups begin with it. */
  prefix: string;
  shape: Pick<TopicSpec, 'replicationFactor' | 'config'>;
  offsetReset: OffsetReset;
}

export interface Regions extends AsyncDisposable {
  standby: { access: Access; admin: Admin };
  groupIds: Record<GroupName, string>;
  offsetReset: OffsetReset;
  writer: Writer;
  groups: PrimaryGroups;
  mirrorMaker: MirrorMaker;
  copy: Copy;
  sampler: Sampler;
}

/** For a checkpoint task that starts late, and for the lagging group to reach the first offset sync. */
const offsetsSlackMs = 30_000;
const observedAtLeastMs = 20_000;
/** Up to this interval, a run waits for the offsets of the new group. Otherwise luck would decide. */
const awaitedRefreshMs = 120_000;

export const regionMessages = {
  booting: 'booting the standby cluster',
  awaitingOffsets: 'waiting until MirrorMaker has copied the first offsets',
  observing: 'observing MirrorMaker',
};

/**
 * Returns when MirrorMaker has been observed for one whole cycle of copying offsets.
 * @throws StartError if MirrorMaker does not start, or does not copy the topic
 */
export async function startRegions(context: MirrorContext, request: MirrorRequest): Promise<Regions> {
  const { cluster, admin, emit, progress, signal } = context;
  const { options, prefix, offsetReset } = request;
  const { version, source, target, file } = options;
  await using cleanUp = new AsyncDisposableStack();
  const topic = `${prefix}-mirrored`;
  const groupIds = mapGroups((group) => `${prefix}-${group}`);
  const brokers = findNodes(cluster.topology, 'broker').length;

  progress(regionMessages.booting);
  const [standby] = await allSettledOrThrow([
    bootStandby(context, brokers, cleanUp),
    createMirroredTopic(context, { ...request.shape, name: topic, partitions: mirrorPartitions }),
  ] as const);
  const { access } = cluster;
  const groups = cleanUp.use(await openPrimaryGroups({ access, topic, groupIds }, emit));
  groups.start('current');
  groups.start('lagging');
  // MirrorMaker finds the groups that have offsets when it starts.
  const haveCommitted = async () => groups.hasProcessed('current', 0) && groups.hasProcessed('lagging', 0);
  if (!(await waitUntil(haveCommitted, { atMostMs: 60_000, signal })))
    throw new EnvironmentError('the consumer groups of the mirrored topic cannot commit offsets');
  const writer = cleanUp.use(await startWriter(context, { region: 'primary', access, topic }));

  progress(`starting MirrorMaker ${version}`);
  const properties = completeProperties(options, request.settings, { topic, brokers });
  const mirrorMaker = cleanUp.use(
    await startMirrorMaker({
      options,
      properties,
      program: request.program,
      logFolder: context.logFolder,
      access: { primary: withAbilities(cluster, 'standby').standby.remoteAccess, standby: standby.access },
      onExit(reason) {
        emit({ kind: 'mirror-crashed' });
        context.note(`MirrorMaker exited (${reason}), and was restarted`);
      },
    }),
  );
  const name = await mirrorMaker.waitForStart(() => findCopyName(standby.admin, topic), signal);
  const copy = cleanUp.use(await followCopy({ ...standby, name }, groupIds, emit));
  const settings = readEffectiveSettings(options, properties);
  await waitUntilSettled(context, { copy, writer }, settings);

  const differences = await compareTopics([admin, topic], [standby.admin, name]);
  const about = { version, source, target, file, topic, settings, offsetReset, differences };
  emit({ kind: 'mirror-began', ...about, copy: name });
  groups.start('new');
  const sampler = cleanUp.use(startSampler(copy, emit));
  await observe(context, copy, settings);

  const resources = cleanUp.move();
  const parts = { standby, groupIds, offsetReset, writer, groups, mirrorMaker, copy, sampler };
  return { ...parts, [Symbol.asyncDispose]: () => resources.disposeAsync() };
}

/** Like the primary cluster, but with one controller or ZooKeeper server: no fault reaches them. */
async function bootStandby(
  { cluster, signal }: MirrorContext,
  brokers: number,
  cleanUp: AsyncDisposableStack,
): Promise<Regions['standby']> {
  const { mode } = cluster.topology;
  const sizes = { brokers, controllers: 1, zookeepers: 1 };
  const topology = createTopology(mode === 'zk-to-kraft' ? 'kraft' : mode, sizes);
  const { access, release } = await withAbilities(cluster, 'standby').standby.boot(topology, signal);
  cleanUp.defer(release);
  const admin = cleanUp.use(openAdmin(access, clientId));
  // This makes Kafka create its topic for offsets.
  await isCoordinated(admin.connections, clientId, '');
  return { access, admin };
}

/** The topic begins with an aborted transaction. */
async function createMirroredTopic(
  { cluster, admin, signal }: MirrorContext,
  spec: TopicSpec,
): Promise<void> {
  await admin.createTopic(spec);
  const records = abortedIds.map((id) => ({ topic: spec.name, value: encodeId(id) }));
  await writeAborted(cluster.access, records, signal, (error) => `Kafka refused a transaction: ${error}`);
}

/** A MirrorMaker that has just started is behind, and has copied no offsets. That is not its usual state. */
async function waitUntilSettled(
  { progress, signal }: MirrorContext,
  { copy, writer }: Pick<Regions, 'copy' | 'writer'>,
  settings: EffectiveSettings,
): Promise<void> {
  const backlog = [...writer.acknowledged];
  const isCopied = async () => copy.hasChangedRecords() || backlog.every((id) => copy.arrived.has(id));
  const hasCaughtUp = await waitUntil(isCopied, { atMostMs: 60_000, signal });
  if (copy.hasChangedRecords())
    throw new StartError('MirrorMaker changes the values of records; check value.converter and transforms');
  if (!hasCaughtUp)
    throw new StartError('MirrorMaker does not copy all records of the topic; see mirror-maker.log');

  const intervals = getSyncIntervals(settings);
  if (intervals === undefined) return;
  progress(regionMessages.awaitingOffsets);
  const atMostMs = intervals.checkpointMs + intervals.syncMs + offsetsSlackMs;
  await waitUntil(() => haveOffsets(copy, 'current', 'lagging'), { atMostMs, pollMs: 500, signal });
}

/** Lets a whole cycle of checkpoints and offset syncs pass. */
async function observe(
  { progress, signal }: MirrorContext,
  copy: Copy,
  settings: EffectiveSettings,
): Promise<void> {
  const intervals = getSyncIntervals(settings);
  const { checkpointMs = 0, syncMs = 0 } = intervals ?? {};
  const observedMs = Math.max(observedAtLeastMs, checkpointMs, syncMs);
  progress(`${regionMessages.observing} for at least ${observedMs / 1_000} s`);
  await sleep(observedMs, undefined, { signal });
  const refreshMs = getRefreshMs(settings);
  if (intervals === undefined || refreshMs > awaitedRefreshMs) return;
  const atMostMs = refreshMs + checkpointMs + syncMs + offsetsSlackMs - observedMs;
  await waitUntil(() => haveOffsets(copy, 'new'), { atMostMs, pollMs: 500, signal });
}

async function haveOffsets(copy: Copy, ...groups: GroupName[]): Promise<boolean> {
  const { offsets } = (await copy.fetchOffsets()) ?? {};
  return offsets !== undefined && groups.every((group) => !offsets[group].includes(null));
}
