/**
 * Step 7 of a run: heals the remaining faults, and waits until the cluster and its clients have recovered.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { waitUntil } from '../../base/promises.ts';
import type { ActiveFaults } from '../active-faults.ts';
import type { Witness } from '../change.ts';
import { confirmHealth, waitForHealth } from '../conditions.ts';
import type { Participants } from '../participants/life-cycle.ts';
import type { RunTurns } from '../turns/run-turns.ts';
import type { Scene } from './scene.ts';
import type { Survey } from './survey.ts';

/** As long as the longest request timeout of a client library. */
const clientsRecoverWithinMs = 60_000;

export async function recover(
  scene: Scene,
  faults: ActiveFaults,
  participants: Participants,
  { witness, survey, turns }: { witness: Witness | undefined; survey: Survey | undefined; turns: RunTurns },
): Promise<{ isHealthy: boolean; isTopicInSync: boolean }> {
  const { experiment, cluster, enter, emit, report, signal } = scene;
  await turns.beforeLastHealing();
  if (faults.any()) enter('healing');
  await faults.heal();
  const { health, unrecovered, isTopicInSync } = await waitForHealth(
    { ...scene, busyTopic: participants.getControls()?.busyTopic },
    experiment.healAtMostMs,
    {
      survey,
      onWaiting: report.progress,
    },
  );
  const isHealthy = health.kind === 'healed';
  if (unrecovered !== undefined) scene.emitQuietly(unrecovered);
  emit(health);

  await turns.afterRecovery();
  enter('recovery');
  await sleep(experiment.recoveryMs, undefined, { signal });
  await turns.afterMeasurement();
  // Client libraries can need longer than the cluster.
  await waitUntil(async () => participants.areServed(), { atMostMs: clientsRecoverWithinMs, signal });
  if (isHealthy) participants.checkRecovery();
  await witness?.conclude(isHealthy, report.progress);
  const relapse = isHealthy && cluster.watched && (await confirmHealth(cluster.watched, signal));
  if (relapse) emit(relapse);
  return { isHealthy, isTopicInSync };
}
