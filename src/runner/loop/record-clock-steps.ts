import { sum } from 'd3-array';
import { formatDuration, pluralize } from '../../base/text/words.ts';
import { type ClockStep, smallestStepMs } from '../../model/cluster/wall-clock.ts';
import type { Scene } from './scene.ts';

const noticeableDriftMs = 250;

type Recording = Pick<Scene, 'cluster' | 'clock' | 'emit' | 'emitQuietly'>;

/** Records how the wall clocks changed during a run, because some timeouts use them. */
export function recordClockSteps({ cluster, clock, emit, emitQuietly }: Recording): void {
  const beganMs = performance.now() - clock.now() / 1e6;
  const toNs = (ms: number) => Math.round((ms - beganMs) * 1e6);
  const changed: { owner: string; change: string }[] = [];
  for (const wallClock of cluster.listClocks?.() ?? []) {
    const { owner } = wallClock;
    const { steps = [], drift = [] } = Object.groupBy(wallClock.listSteps(beganMs), ({ stepMs }) =>
      Math.abs(stepMs) >= smallestStepMs ? 'steps' : 'drift',
    );
    for (const { stepMs, fromMs, toMs } of steps)
      emitQuietly({
        kind: 'clock-step',
        owner,
        stepMs: Math.round(stepMs),
        fromNs: toNs(fromMs),
        toNs: toNs(toMs),
      });
    const change = describeChange(steps, drift);
    if (change !== '') changed.push({ owner, change });
  }
  for (const [change, clocks] of Map.groupBy(changed, (each) => each.change)) {
    const owners = clocks.map(({ owner }) => owner).join(' and ');
    const what = `the clock of ${owners} ${change}; a timeout or a logged time can be off by that much`;
    emit({ kind: 'note', what, qualifiesFault: true });
  }
}

function describeChange(steps: readonly ClockStep[], drift: readonly ClockStep[]): string {
  const largestMs = Math.max(...steps.map(({ stepMs }) => Math.abs(stepMs)));
  const driftMs = Math.abs(sum(drift, ({ stepMs }) => stepMs));
  // Two readings of a shared clock differ by a few milliseconds, and should give one note.
  const format = (ms: number) => formatDuration(Math.round(ms / smallestStepMs) * smallestStepMs);
  const often = steps.length === 1 ? 'once by' : `${pluralize(steps.length, 'time')} by up to`;
  return [
    ...(steps.length > 0 ? [`stepped ${often} ${format(largestMs)}`] : []),
    ...(driftMs > noticeableDriftMs ? [`drifted by ${format(driftMs)}`] : []),
  ].join(', and ');
}
