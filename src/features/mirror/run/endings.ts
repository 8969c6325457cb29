import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import { endOffsets } from '../../../kafka/requests/final-reader.ts';
import type { GroupName } from '../model.ts';
import type { FailoverOptions } from './control.ts';
import { startWriter } from './records.ts';
import type { MirrorContext, Regions } from './regions.ts';
import { type StandbyGroups, startStandbyGroups } from './standby-groups.ts';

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
export async function failOver(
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
