/**
 * One lane for each partition: when it was writable, and how attempts ended while it was not.
 *
 * A lane shows the same outages as run.json. Each outage consists of slices of 100 ms: `refused` if most
 * attempts of the slice certainly failed, `unknown` if most may have been written or were answered too late.
 * A slice without attempts is like the one before.
 */
import type { Operation } from '../../../model/history/entry.ts';
import { measureAvailability } from '../../../model/history/measures/availability.ts';
import type { Fold } from '../../../model/history/measures/fold.ts';
import { isSent } from '../../../model/history/measures/outcomes.ts';
import { ceilMs, floorMs, nsPerMs } from '../../../model/history/measures/time.ts';
import { ignoreWarmUp } from '../../../model/history/measures/warm-up.ts';
import { getThresholdNs, type Window } from '../../../model/history/measures/windows.ts';
import type { Lane, LaneState, Segment } from '../../formats/timeline-json.ts';

const sliceMs = 100;

interface Track {
  firstNs: number;
  lastNs: number;
  /** By slice, the number of refused attempts minus that of unknown ones; missing without either. */
  slices: Map<number, number>;
}

export function buildLanes(options: { intervalMs: number; partitions: readonly number[] }): Fold<Lane[]> {
  const outages = measureAvailability({ kind: 'produce', ...options });
  const lateNs = getThresholdNs(options.intervalMs);
  const tracks = new Map<number, Track>();

  function addAttempt(attempt: Operation): void {
    const { partition, scheduledNs, completedNs, outcome } = attempt;
    const track = tracks.getOrInsertComputed(partition, () => ({
      firstNs: scheduledNs,
      lastNs: scheduledNs,
      slices: new Map(),
    }));
    track.firstNs = Math.min(track.firstNs, scheduledNs);
    track.lastNs = Math.max(track.lastNs, scheduledNs);
    const isServed = outcome === 'ok' && completedNs - scheduledNs <= lateNs;
    if (isServed || !isSent(attempt)) return;
    const slice = Math.floor(scheduledNs / nsPerMs / sliceMs);
    track.slices.set(slice, (track.slices.get(slice) ?? 0) + (outcome === 'fail' ? 1 : -1));
  }

  return ignoreWarmUp({
    add(entry) {
      outages.add(entry);
      if (entry.type === 'operation' && entry.kind === 'produce') addAttempt(entry);
    },
    result: () =>
      outages.result().partitions.map(({ partition, windows }) => {
        const track = tracks.get(partition);
        return { partition, segments: track === undefined ? [] : createSegments(track, windows) };
      }),
  });
}

function createSegments({ firstNs, lastNs, slices }: Track, windows: readonly Window[]): Segment[] {
  const segments: Segment[] = [];
  const add = (fromMs: number, toMs: number, state: LaneState) => {
    const last = segments.at(-1);
    if (last !== undefined && last.state === state && last.toMs === fromMs) last.toMs = toMs;
    else if (toMs > fromMs) segments.push({ fromMs, toMs, state });
  };
  let atMs = floorMs(firstNs);
  for (const window of windows) {
    const endMs = window.toMs ?? window.fromMs + window.atMostMs;
    add(atMs, window.fromMs, 'available');
    atMs = Math.max(atMs, window.fromMs);
    let state = findFirstState(slices, atMs, endMs);
    while (atMs < endMs) {
      const slice = Math.floor(atMs / sliceMs);
      state = getState(slices.get(slice)) ?? state;
      const nextMs = Math.min(endMs, (slice + 1) * sliceMs);
      add(atMs, nextMs, state);
      atMs = nextMs;
    }
  }
  add(atMs, ceilMs(lastNs), 'available');
  return segments;
}

/** An outage begins with the state of its first slice that has one. */
function findFirstState(slices: Track['slices'], fromMs: number, toMs: number): LaneState {
  for (let slice = Math.floor(fromMs / sliceMs); slice * sliceMs < toMs; slice++) {
    const state = getState(slices.get(slice));
    if (state !== undefined) return state;
  }
  return 'unknown';
}

function getState(balance: number | undefined): 'refused' | 'unknown' | undefined {
  if (balance === undefined) return undefined;
  return balance > 0 ? 'refused' : 'unknown';
}
