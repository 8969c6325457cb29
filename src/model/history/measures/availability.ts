/**
 * Availability of writes and other requests: for each partition, the windows in which no request succeeded.
 *
 * A window is the time between two successes, by completion, if it is longer than the threshold.
 *
 * - *At most*, the outage lasted from the last success before the window to the first success after it.
 * - *At least*, it lasted as long as the operations in the window prove. An operation is evidence if it
 *   failed, or if it was answered later than the threshold after it was sent. At some moment between its
 *   start and its end (or the threshold after its start, if that is earlier) the partition was unavailable.
 *   So the outage had begun by the earliest of these ends, and was not over before the latest of these
 *   starts. A late answer proves more: the outage was not over until the threshold before the answer.
 *   Operations count only if their whole evidence is inside the window. All this is true for any number of
 *   operations in flight, as long as a healthy partition answers within the threshold. A recovery that was
 *   too short for a success is not noticed.
 *
 * The probe is blind while the test machine stalls, and while so many operations are in flight that it sends
 * no more (UNSENT). A recovery may remain unnoticed then, so this time is subtracted from the lower bound.
 * But an operation that waited all the time, and was answered in the end, proves its whole waiting time. An
 * operation that was not sent proves nothing and ends no window.
 *
 * Operations that were skipped for the budget (OVER_BUDGET) might have succeeded. Before the first evidence
 * and after the last one, they widen the bounds, and the window says by how much.
 *
 * Waiting for a quota (THROTTLED) is no outage, so a window begins only after it. The whole gap between the
 * two successes is reported separately, because an outage may have begun unnoticed. A client that has
 * nothing to send (IDLE) has no outage either.
 *
 * Measuring begins with the first scheduled operation, so a partition that does not answer at the start has a
 * window there. It ends with the last operation that was sent since the last success, or scheduled on any
 * partition. The workload records operations without an answer as `unknown` (UNANSWERED). So the end of the
 * probe is no outage, and an outage without an end is not missed. In a history without a final read,
 * measuring ends with the last entry. A window that has not ended then is ongoing.
 *
 * A partition without operations is unknown, not available. Entries must be in order of time
 * (history/in-order.ts). Memory grows only with the number of windows, throttled gaps and stalls.
 */
import type { Entry, Operation } from '../entry.ts';
import type { Fold } from './fold.ts';
import { countOperations, isSent, isThrottled } from './outcomes.ts';
import { type Stalls, stalls } from './stalls.ts';
import { getCompletedNs, nsPerMs, type Span } from './time.ts';
import {
  type Availability,
  getThresholdNs,
  type Outage,
  summarizeOutages,
  summarizeThrottling,
} from './windows.ts';

export interface AvailabilityOptions {
  kind: Operation['kind'];
  /** How often an operation is scheduled on each partition, in ms. */
  intervalMs: number;
  /** Partitions that the workload uses. Without any operation they are unknown. */
  partitions?: readonly number[];
}

interface AvailabilityFold extends Fold<Availability> {
  /** When the last window so far ended; Infinity while there is no success for longer than the threshold. */
  disturbedUntilNs(): number;
}

export function measureAvailability({
  kind,
  intervalMs,
  partitions = [],
}: AvailabilityOptions): AvailabilityFold {
  const threshold = getThresholdNs(intervalMs);
  const machine = stalls();
  const counts = countOperations(kind);
  const tracks = new Map<number, Track | null>(partitions.map((each) => [each, null]));
  let lastScheduledNs = -Infinity;
  let lastEntryNs = 0;
  let isComplete = false;
  let disturbedUntilNs = -Infinity;

  // All partitions have the same schedule. If one has no more entries while others do, it is silent, not
  // finished.
  const getEndNs = (track: Track) =>
    isComplete ? Math.max(track.getLastCompletedNs(), lastScheduledNs) : lastEntryNs;

  return {
    add(entry: Entry) {
      machine.add(entry);
      lastEntryNs = Math.max(lastEntryNs, getCompletedNs(entry));
      if (entry.type === 'event') {
        if (entry.kind === 'phase') isComplete ||= entry.name === 'final-read' || entry.name === 'end';
        return;
      }
      if (entry.kind !== kind) return;
      counts.add(entry);
      lastScheduledNs = Math.max(lastScheduledNs, entry.scheduledNs);
      let track = tracks.get(entry.partition);
      if (!track) {
        track = createTrack(threshold, intervalMs * nsPerMs, machine);
        tracks.set(entry.partition, track);
      }
      if (track.add(entry)) disturbedUntilNs = entry.completedNs;
    },
    disturbedUntilNs() {
      const isDisturbed = [...tracks.values()].some((track) => track?.isSilent(getEndNs(track)));
      return isDisturbed ? Infinity : disturbedUntilNs;
    },
    result() {
      const found = Array.from(tracks, ([partition, track]) => ({
        partition,
        outages: track?.listOutages(getEndNs(track)) ?? null,
      }));
      const throttled = [...tracks.values()].flatMap((track) => track?.listThrottled(getEndNs(track)) ?? []);
      return {
        ...summarizeOutages(found, { threshold, stalls: machine, outcomes: counts.result() }),
        ...summarizeThrottling(throttled),
      };
    },
  };
}

/** The time between two successes, and the evidence of an outage in it. */
interface Gap {
  lastSuccess: Operation | undefined;
  toNs: number;
  /** The outage had begun by this time. */
  begunByNs: number;
  /** The outage was not over before this time. */
  lastedUntilNs: number;
  /** The last completion of an operation that was sent in the gap. */
  lastCompletedNs: number;
  /** How long the probe sent nothing, because too many operations were in flight. */
  blindNs: number;
  /** When the first and the last operation that was over the budget would have been sent. */
  overBudget: Span;
  /** The longest time that one operation waited for its late answer. */
  waitedNs: number;
  /** An operation certainly failed, which a stall of the test machine cannot explain. */
  refused: boolean;
}

/** The successes of one partition, and the gaps between them. */
interface Track {
  /** Returns whether this operation ended a gap that is longer than the threshold. */
  add(operation: Operation): boolean;
  /** The last completion of an operation that was sent since the last success, or that success. */
  getLastCompletedNs(): number;
  /** Whether there has been no success for longer than the threshold, without stalls. */
  isSilent(nowNs: number): boolean;
  /** Returns all gaps longer than the threshold, including those that a stall explains. */
  listOutages(endNs: number): Outage[];
  /** Returns the gaps between two successes in which the probe waited for a quota. */
  listThrottled(endNs: number): Span[];
}

function createTrack(threshold: number, intervalNs: number, machine: Stalls): Track {
  const closed: Gap[] = [];
  let open = createGap(undefined);
  let firstScheduledNs = Infinity;
  let lastUnsentNs = -Infinity;
  const throttled: Span[] = [];

  const getStartNs = (gap: Gap) => gap.lastSuccess?.completedNs ?? firstScheduledNs;

  /** The last success before a gap may have happened earlier than it was noticed, before a stall ended. */
  const getEarliestStartNs = ({ lastSuccess }: Gap) =>
    lastSuccess === undefined
      ? firstScheduledNs
      : Math.max(lastSuccess.invokedNs, machine.earliestNs(lastSuccess.completedNs));

  function isSilent(nowNs: number): boolean {
    const fromNs = getStartNs(open);
    return nowNs - fromNs > threshold && nowNs - fromNs - machine.overlapNs(fromNs, nowNs) > threshold;
  }

  function closeGap(success: Operation): boolean {
    const endedNs = success.completedNs;
    const wasSilent = isSilent(endedNs);
    // The length of the first gap is known only when all operations that were scheduled earlier have ended.
    if (endedNs - getEarliestStartNs(open) > threshold || open.lastSuccess === undefined)
      closed.push({ ...open, toNs: endedNs });
    open = createGap(success);
    return wasSilent;
  }

  function addEvidence(operation: Operation): void {
    const evidence = findEvidence(operation, threshold, machine);
    if (evidence === undefined) return;
    const gap =
      evidence.fromNs >= getStartNs(open)
        ? open
        : closed.findLast((each) => evidence.fromNs >= getStartNs(each) && evidence.toNs <= each.toNs);
    if (gap === undefined) return;
    // A new client reports its own timeouts as failures, and a stall can cause those. So does any client that
    // connects through a stalled relay.
    const mayBeTimeout = operation.kind === 'connect' || machine.hasRelayStalledSince(operation.invokedNs);
    gap.refused ||= operation.outcome === 'fail' && !mayBeTimeout;
    gap.begunByNs = Math.min(gap.begunByNs, evidence.toNs);
    gap.lastedUntilNs = Math.max(gap.lastedUntilNs, evidence.fromNs);
    if (evidence.waitedUntilNs === undefined || evidence.waitedUntilNs >= gap.toNs) return;
    gap.lastedUntilNs = Math.max(gap.lastedUntilNs, evidence.waitedUntilNs);
    gap.waitedNs = Math.max(gap.waitedNs, evidence.waitedUntilNs - evidence.toNs);
  }

  function addUnsent(atNs: number): void {
    open.blindNs += Math.min(atNs - lastUnsentNs, 2 * intervalNs);
    lastUnsentNs = atNs;
  }

  function addOverBudget({ invokedNs }: Operation): void {
    const gap =
      invokedNs >= getStartNs(open) ? open : closed.findLast((each) => invokedNs >= getStartNs(each));
    if (gap === undefined || invokedNs > gap.toNs) return;
    const { fromNs, toNs } = gap.overBudget;
    gap.overBudget = { fromNs: Math.min(fromNs, invokedNs), toNs: Math.max(toNs, invokedNs) };
  }

  function addThrottling(operation: Operation): void {
    const last = throttled.at(-1);
    if (last?.toNs !== Infinity) {
      if (isThrottled(operation)) throttled.push({ fromNs: getStartNs(open), toNs: Infinity });
    } else if (operation.outcome === 'ok') last.toNs = operation.completedNs;
  }

  function toOutage(gap: Gap, endNs: number): Outage {
    const { begunByNs, lastedUntilNs, blindNs, waitedNs, refused } = gap;
    const unseenNs = machine.overlapNs(begunByNs, lastedUntilNs) + blindNs;
    return {
      fromNs: getEarliestStartNs(gap),
      toNs: Math.min(gap.toNs, endNs),
      provenNs: Math.max(lastedUntilNs - begunByNs - unseenNs, waitedNs),
      overBudgetNs: getOverBudgetNs(gap, Math.min(gap.toNs, endNs), threshold),
      ongoing: gap.toNs > endNs,
      refused,
    };
  }

  return {
    add(operation) {
      firstScheduledNs = Math.min(firstScheduledNs, operation.scheduledNs);
      addThrottling(operation);
      const isExcused = isThrottled(operation) || operation.error?.name === 'IDLE';
      const endedGap = (operation.outcome === 'ok' || isExcused) && closeGap(operation);
      if (operation.invokedNs >= getStartNs(open)) {
        open.lastCompletedNs = Math.max(open.lastCompletedNs, operation.completedNs);
      }
      if (isSent(operation)) addEvidence(operation);
      else if (operation.error?.name === 'UNSENT') addUnsent(operation.invokedNs);
      else if (operation.error?.name === 'OVER_BUDGET') addOverBudget(operation);
      return endedGap;
    },
    getLastCompletedNs: () => Math.max(getStartNs(open), open.lastCompletedNs),
    isSilent,
    listOutages: (endNs) => [...closed, open].map((gap) => toOutage(gap, endNs)),
    listThrottled: (endNs) => throttled.map(({ fromNs, toNs }) => ({ fromNs, toNs: Math.min(toNs, endNs) })),
  };
}

function createGap(lastSuccess: Operation | undefined): Gap {
  return {
    lastSuccess,
    toNs: Infinity,
    begunByNs: Infinity,
    lastedUntilNs: -Infinity,
    lastCompletedNs: -Infinity,
    blindNs: 0,
    overBudget: { fromNs: Infinity, toNs: -Infinity },
    waitedNs: 0,
    refused: false,
  };
}

/** The time from the first skipped operation on that the evidence of a gap does not cover. */
function getOverBudgetNs(
  { overBudget, begunByNs, lastedUntilNs }: Gap,
  endNs: number,
  threshold: number,
): number {
  if (begunByNs === Infinity) return Math.max(0, endNs - overBudget.fromNs);
  const coveredUntilNs = lastedUntilNs + threshold;
  const beforeNs = Math.max(0, begunByNs - threshold - overBudget.fromNs);
  const afterNs = overBudget.toNs > coveredUntilNs ? endNs - Math.max(coveredUntilNs, overBudget.fromNs) : 0;
  return beforeNs + afterNs;
}

/** At some moment between `fromNs` and `toNs`, the partition was unavailable. */
interface Evidence {
  fromNs: number;
  toNs: number;
  /** The operation was answered late, so the partition was unavailable until this time. */
  waitedUntilNs?: number;
}

/**
 * Returns undefined if the operation succeeded in time. Stalls of the test machine do not count as waiting.
 */
function findEvidence(operation: Operation, threshold: number, machine: Stalls): Evidence | undefined {
  const { invokedNs, completedNs, outcome } = operation;
  if (outcome === 'ok' && completedNs - invokedNs <= threshold) return undefined;
  const toleratedNs = threshold + machine.overlapNs(invokedNs, completedNs);
  if (outcome === 'ok' && completedNs - invokedNs <= toleratedNs) return undefined;
  return {
    fromNs: invokedNs,
    toNs: Math.min(completedNs, invokedNs + toleratedNs),
    ...(outcome === 'ok' && { waitedUntilNs: completedNs - toleratedNs }),
  };
}
