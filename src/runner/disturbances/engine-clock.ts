/** Measures the offset of the engine's clock before a run, and notices when it jumps. */
import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../base/errors.ts';
import { unlessAborted } from '../../base/promises.ts';
import type { Say } from '../../base/say.ts';
import {
  adviseOnOffset,
  compareClocks,
  describeOffset,
  measureJumpMs,
  measureOffset,
  startSteadyClock,
  toleranceMs,
} from '../../model/cluster/clock-offset.ts';
import type { Cluster } from '../../model/cluster/cluster.ts';
import { withLocalTimes } from '../../model/cluster/local-times.ts';

/**
 * @returns the cluster with the timestamps of this machine, and `jumped`, which aborts if they become wrong
 * @throws EnvironmentError if the offset is too large
 */
export async function observeEngineClock(
  cluster: Cluster,
  say: Say,
  signal: AbortSignal,
): Promise<Disposable & { cluster: Cluster; jumped: AbortSignal }> {
  const jump = new AbortController();
  if (cluster.engine === undefined) return { cluster, jumped: jump.signal, [Symbol.dispose]() {} };
  using cleanUp = new DisposableStack();
  const sensor = cleanUp.use(await unlessAborted(cluster.engine.startSensor(), signal));
  const now = startSteadyClock();
  const offset = await unlessAborted(measureOffset(sensor, now), signal);
  const finding = `the engine's clock is ${describeOffset(offset.aheadMs)}`;
  const advice = adviseOnOffset(offset);
  if (advice !== undefined) throw new EnvironmentError(`${finding}; ${advice}`);
  if (Math.abs(offset.aheadMs) > toleranceMs) say(`${finding}, so its timestamps are corrected`);

  const end = cleanUp.adopt(new AbortController(), (controller) => controller.abort());
  let latest = await unlessAborted(compareClocks(sensor, now), signal);
  const follow = async () => {
    for (;;) {
      await sleep(sensor.everyMs, undefined, { signal: end.signal });
      // A lasting failure is one of the engine or of Toxiproxy, which the run notices elsewhere.
      latest = await compareClocks(sensor, now).catch(() => latest);
      const jumpMs = measureJumpMs(offset, latest);
      if (jumpMs === 0) continue;
      const message = `the engine's clock jumped or drifted by ${(jumpMs / 1_000).toFixed(1)} s; the run cannot continue`;
      return jump.abort(new EnvironmentError(message));
    }
  };
  follow().catch(() => {});
  const resources = cleanUp.move();
  return {
    cluster: { ...withLocalTimes(cluster, offset.aheadMs), getEngineStat: () => latest.stat },
    jumped: jump.signal,
    [Symbol.dispose]: () => resources.dispose(),
  };
}
