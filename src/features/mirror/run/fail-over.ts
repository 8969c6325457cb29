import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { EnvironmentError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import { endOffsets } from '../../../kafka/requests/final-reader.ts';
import type { ControlledProcess } from '../../../model/cluster/built-program.ts';
import { hasStandby } from '../../../model/cluster/topology.ts';
import { defineStep } from '../../../runner/steps/step.ts';
import type { GroupName } from '../model.ts';
import { startWriter } from './records.ts';
import type { MirrorContext, Regions } from './regions.ts';
import { type StandbyGroups, startStandbyGroups } from './standby-groups.ts';

interface FailoverOptions {
  /** Whether the switch waits until MirrorMaker has copied all records. */
  planned: boolean;
  groupsAfterMs: number;
}

/** A standby cluster with MirrorMaker, as faults and steps use it. */
interface MirrorControl {
  mirrorMaker: ControlledProcess;
  /** Records that MirrorMaker was killed. */
  reportCrash(): void;
  /** @returns a function that tells whether a record that is written from now on was copied */
  followNextRecord(): () => boolean;
  /** Moves the clients of the mirrored topic to the standby cluster, for the rest of the run. */
  failOver(options: FailoverOptions): Promise<void>;
}

declare module '../../../base/extension-types.ts' {
  interface AddedControls {
    mirror?: MirrorControl | undefined;
  }
}

export const failOver = defineStep({
  kind: 'fail-over',
  summary: 'switches the producer and the consumer groups of the mirrored topic to the standby cluster',
  schema: z.strictObject({
    do: z.literal('fail-over'),
    planned: z
      .boolean()
      .default(false)
      .describe('stop the producer, wait until all records are copied, and switch the groups first'),
    groupsAfterMs: z.int().min(0).max(600_000).default(0).describe('how much later the groups switch'),
  }),
  validate: (_, topology) =>
    hasStandby(topology) ? undefined : 'fail-over needs a standby cluster; add "mirror: {}" to the workload',
  describe: ({ planned, groupsAfterMs }) =>
    [
      ...(planned ? ['stop the producer, wait until all records are copied, and'] : []),
      'switch the clients to the standby cluster',
      ...(groupsAfterMs === 0 ? [] : [`(the groups ${groupsAfterMs / 1000} s later)`]),
    ].join(' '),
  phase: 'fault',
  execute: (step, { mirror }) => mirror!.failOver(step),
});

/** Records that have not arrived by then count as never copied. */
const copiedWithinMs = 120_000;
const readWithinMs = 60_000;
/** After both the producer and the groups have switched. */
const writeForMs = 2_000;

/** Waits until the records that are acknowledged now have arrived, at most `copiedWithinMs`. */
export async function waitForCopy({ writer, copy }: Regions, signal: AbortSignal): Promise<void> {
  const missing = [...writer.acknowledged].filter((id) => !copy.arrived.has(id));
  const isCopied = async () => missing.every((id) => copy.arrived.has(id));
  await waitUntil(isCopied, { atMostMs: copiedWithinMs, signal });
}

/** MirrorMaker keeps running during the switch, as it would in the surviving region. */
export async function switchToStandby(
  context: MirrorContext,
  regions: Regions,
  { planned, groupsAfterMs }: FailoverOptions,
): Promise<void> {
  const { emit, progress, signal } = context;
  const { standby, writer, groups, copy, sampler, groupIds, offsetReset } = regions;
  await using cleanUp = new AsyncDisposableStack();
  const place = { access: standby.access, topic: copy.name };
  const startProducer = async () =>
    cleanUp.use(await startWriter(context, { ...place, region: 'standby', firstId: writer.getNextId() }));
  const startGroups = async () =>
    cleanUp.use(await startStandbyGroups({ ...place, groupIds, offsetReset }, emit, signal));

  progress('switching the clients to the standby cluster');
  if (planned) {
    emit({ kind: 'mirror-switched', isPlanned: true });
    await writer.stop();
    await waitForCopy(regions, signal);
    const { size } = writer.acknowledged;
    const haveFinished = async () => groups.hasProcessed('current', size) && groups.hasProcessed('new', size);
    await waitUntil(haveFinished, { atMostMs: readWithinMs, signal });
  }
  await Promise.all([writer.stop(), groups.stop()]);
  await sampler.finish();
  if (!planned) emit({ kind: 'mirror-switched', isPlanned: false });

  // In a planned move, the consumers are ready before the first new record is written.
  const early = planned ? undefined : await startProducer();
  await sleep(groupsAfterMs, undefined, { signal });
  const switchedGroups = await startGroups();
  const producer = early ?? (await startProducer());
  await sleep(writeForMs, undefined, { signal });
  await producer.stop();
  await conclude(context, regions, switchedGroups);
}

/** Stops MirrorMaker and reads the copy to its end. What the primary cluster sends later does not count. */
export async function conclude(
  { emit, signal }: MirrorContext,
  { mirrorMaker, copy, standby }: Regions,
  groups?: StandbyGroups,
): Promise<void> {
  const ends = await endOffsets(standby.admin, copy.name, 'read_committed');
  const listUnfinished = (): GroupName[] => groups?.listBehind(ends) ?? [];
  const isRead = async () => copy.hasReached(ends) && listUnfinished().length === 0;
  await waitUntil(isRead, { atMostMs: readWithinMs, signal });
  await mirrorMaker[Symbol.asyncDispose]();
  if (!copy.hasReached(ends)) throw new EnvironmentError('the copy in the standby cluster cannot be read');
  await copy[Symbol.asyncDispose]();
  emit({ kind: 'mirror-ended', unfinished: listUnfinished() });
}
