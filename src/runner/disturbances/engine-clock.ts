/** Follows the clocks of the engine and of this machine, and notices what invalidates a run. */
import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../base/errors.ts';
import { unlessAborted } from '../../base/promises.ts';
import type { Say } from '../../base/say.ts';
import { formatDuration } from '../../base/text/words.ts';
import {
  adviseOnOffset,
  describeOffset,
  explainLargeStep,
  measureOffset,
} from '../../model/cluster/clock-offset.ts';
import type { Cluster } from '../../model/cluster/cluster.ts';
import { withLocalTimes } from '../../model/cluster/local-times.ts';
import { WallClock } from '../../model/cluster/wall-clock.ts';

const noticeableOffsetMs = 250;
/** A longer pause of the engine would look like an outage of Kafka. */
const longestPauseMs = 250;

/**
 * @returns the cluster in steady time, and `jumped`, which aborts after a pause or a large step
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
  const engine = new WallClock('the engine');
  const offset = await unlessAborted(measureOffset(sensor, engine), signal);
  const finding = `the engine's clock is ${describeOffset(offset.aheadMs)}`;
  const advice = adviseOnOffset(offset);
  if (advice !== undefined) throw new EnvironmentError(`${finding}; ${advice}`);
  if (Math.abs(offset.aheadMs) > noticeableOffsetMs) say(`${finding}, so its timestamps are corrected`);

  const own = new WallClock('this machine');
  const monotonic = new WallClock('the engine');
  let stat: string | undefined;
  const readClocks = async () => {
    const askedMs = performance.now();
    own.addReading(Date.now(), askedMs);
    const reading = await sensor.read();
    engine.addReading(reading.systemMs, askedMs);
    if (reading.monotonicMs !== undefined) monotonic.addReading(reading.monotonicMs, askedMs);
    stat = reading.stat;
  };
  await unlessAborted(readClocks(), signal);

  const end = cleanUp.adopt(new AbortController(), (controller) => controller.abort());
  const follow = async () => {
    for (;;) {
      await sleep(sensor.everyMs, undefined, { signal: end.signal });
      // A lasting failure is one of the engine or of Toxiproxy, which the run notices elsewhere.
      await readClocks().catch(() => {});
      const problem = explainPause(monotonic) ?? explainLargeStep(own) ?? explainLargeStep(engine);
      if (problem !== undefined) return jump.abort(new EnvironmentError(problem));
    }
  };
  follow().catch(() => {});
  const resources = cleanUp.move();
  return {
    cluster: {
      ...withLocalTimes(cluster, engine),
      getEngineStat: () => stat,
      listClocks: () => [own, engine, ...(cluster.listClocks?.() ?? [])],
    },
    jumped: jump.signal,
    [Symbol.dispose]: () => resources.dispose(),
  };
}

/** A monotonic clock never steps. If the engine's seems to, one of the two machines was not running. */
function explainPause(monotonic: WallClock): string | undefined {
  const stepMs = monotonic.getProvedStepMs();
  if (Math.abs(stepMs) <= longestPauseMs) return undefined;
  const what = stepMs < 0 ? "the engine's machine was paused" : 'this machine was asleep';
  return `${what} for ${formatDuration(Math.abs(stepMs))}, so the measured times are not valid`;
}
