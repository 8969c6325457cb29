/** Step 8 of a run, when the load has stopped: lets the participants catch up, and reads all records. */
import { unlessAborted, waitUntil } from '../../base/promises.ts';
import { endOffsets } from '../../kafka/requests/final-reader.ts';
import type { Probe } from '../../kafka/workloads/probe.ts';
import type { Change } from '../change.ts';
import { isWritable } from '../conditions.ts';
import type { Participants } from '../participants/life-cycle.ts';
import { readBack } from './read-back.ts';
import type { Scene } from './scene.ts';

/**
 * Somebody else's change may leave a broker down, and records can be read without it. Ask while the probe is
 * running.
 */
export const isReadableAnyway = ({ cluster, clock }: Scene, probe: Probe): boolean =>
  cluster.watched !== undefined && isWritable(probe, clock);

export async function drain(
  scene: Scene,
  participants: Participants,
  change: Change | undefined,
): Promise<void> {
  const { admin, topic, enter, emit, signal } = scene;
  const { workload, catchUpAtMostMs } = scene.experiment;
  await participants.catchUp();
  if (change !== undefined) emit(await unlessAborted(change.compare(), signal));
  const ends = await unlessAborted(endOffsets(admin, topic, `read_${workload.isolation}`), signal);
  await waitUntil(async () => participants.haveFinishedReading(ends), { atMostMs: catchUpAtMostMs, signal });
  await participants.explainUnread(ends);

  enter('final-read');
  await participants.stopReading();
  await unlessAborted(readBack(scene, workload), signal);
}
