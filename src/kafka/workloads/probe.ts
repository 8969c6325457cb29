/**
 * Writes to every partition, or reads from it, on a fixed schedule, whether or not earlier attempts were
 * answered (open loop).
 *
 * Latency counts from the scheduled time, so a cluster that stops cannot slow down the measuring of its stop.
 * The probe sends single attempts without retries over connections where no other request waits
 * (requests/leaders.ts). Applications (participants/application.ts) use the same schedule over one ordinary
 * client.
 */

import type { RunClock } from '../../model/history/clock.ts';
import type { Operation, OperationOutcome } from '../../model/history/entry.ts';
import { isSent, isThrottled } from '../../model/history/measures/outcomes.ts';
import { getThresholdNs } from '../../model/history/measures/windows.ts';
import { type Attempt, type Producer, unanswered } from '../requests/attempt.ts';
import { waitAtMost } from './open-loop.ts';
import { startSchedule } from './schedule.ts';

export interface ProbeOptions {
  /** The workload's name: its processes are `name-0`, `name-1` and so on, by partition. */
  name?: string;
  /** `produce` by default. */
  kind?: 'produce' | 'fetch';
  partitions: readonly number[];
  /** How often an attempt is scheduled on each partition. */
  intervalMs: number;
  /**
   * Unanswered attempts of a partition, beyond which it sends only often enough to notice the end of an
   * outage.
   */
  maxInFlight?: number;
  producer: Producer;
  /** While this is true, the scheduled attempts are skipped. */
  isIdle?(): boolean;
  /** Kafka's id of the broker that clients find at an address; undefined if no broker is known there. */
  brokerAt(server: string): number | undefined;
  record(operation: Operation): void;
}

/** The state of a partition at this moment, for the display and for waiting on conditions. */
export interface PartitionStatus {
  partition: number;
  counts: Record<OperationOutcome, number>;
  inFlight: number;
  /**
   * When the last attempt was acknowledged, or only waited for a quota, in ns since the run began; null if
   * none was.
   */
  lastOkNs: number | null;
  /** When the newest of those attempts was sent. */
  lastOkSentNs: number | null;
  lastError: string | null;
  /** How many attempts were not acknowledged about as fast as the fastest one. */
  slow: number;
  /** The sum of the latencies of all acknowledged attempts. */
  totalOkNs: number;
  /**
   * Since when attempts are acknowledged without a noticeable pause, in ns since the run began; null while
   * they are not.
   */
  steadySinceNs: number | null;
}

export interface Probe {
  intervalMs(): number;
  /** Changes how often attempts are scheduled on each partition, from now on. */
  changeInterval(intervalMs: number): void;
  status(): readonly PartitionStatus[];
  /** Ends the schedule, waits a second for answers, and records the rest as UNANSWERED. */
  stop(): Promise<void>;
}

/** At the default interval, attempts that take up to a third of a second are still sent on schedule. */
const defaultMaxInFlight = 16;
/** How long attempts in flight may still be answered when the probe is stopped. */
const lastAnswersMs = 1_000;

const usualJitterNs = 30e6;

/** Half of the shortest gap that counts as an outage. */
const getNoticeableNs = (intervalMs: number) => getThresholdNs(intervalMs) / 2;

export function startProbe(clock: RunClock, options: ProbeOptions): Probe {
  const { partitions, producer } = options;
  let { intervalMs } = options;
  const lanes = partitions.map((partition) => lane(clock, partition, options));
  const schedule = startSchedule(clock, {
    intervalMs,
    lanes: lanes.length,
    onDue: (scheduledNs, index) => lanes[index]!.send(scheduledNs),
  });
  return {
    intervalMs: () => intervalMs,
    changeInterval(ms) {
      intervalMs = ms;
      for (const each of lanes) each.changeInterval(ms);
      schedule.changeInterval(ms);
    },
    status: () => lanes.map((each) => each.status),
    async stop() {
      schedule.stop();
      await waitAtMost(lastAnswersMs, Promise.all(lanes.map((each) => each.allAnswered())));
      for (const each of lanes) each.giveUp();
      // The client may still expect answers of a dead broker.
      const closed = producer.close().catch(() => {});
      await waitAtMost(lastAnswersMs, closed);
    },
  };
}

/** The attempts on one partition. */
function lane(clock: RunClock, partition: number, options: ProbeOptions) {
  const {
    name = 'probe',
    kind = 'produce',
    maxInFlight = defaultMaxInFlight,
    producer,
    record,
    brokerAt,
  } = options;
  const process = `${name}-${partition}`;
  const status: PartitionStatus = {
    partition,
    counts: { ok: 0, fail: 0, unknown: 0 },
    inFlight: 0,
    lastOkNs: null,
    lastOkSentNs: null,
    lastError: null,
    slow: 0,
    totalOkNs: 0,
    steadySinceNs: null,
  };
  const inFlight = new Map<string, { scheduledNs: number; invokedNs: number; answered: Promise<void> }>();
  let noticeableNs = getNoticeableNs(options.intervalMs);
  let lastSentNs = 0;
  let fastestNs = Infinity;
  let sequence = 0;

  const write = (value: string, times: { scheduledNs: number; invokedNs: number }, attempt: Attempt) => {
    const { server, ...result } = attempt;
    const broker = server === undefined ? undefined : brokerAt(server);
    record({
      type: 'operation',
      kind,
      process,
      partition,
      scheduledNs: times.scheduledNs,
      invokedNs: times.invokedNs,
      completedNs: clock.now(),
      value,
      ...(broker !== undefined && { broker }),
      ...result,
    });
  };

  const complete = (value: string, attempt: Attempt) => {
    const sent = inFlight.get(value);
    // Recorded as UNANSWERED before: the probe has stopped.
    if (sent === undefined) return;
    inFlight.delete(value);
    status.inFlight = inFlight.size;
    const tookNs = clock.now() - sent.invokedNs;
    if (attempt.outcome === 'ok') {
      fastestNs = Math.min(fastestNs, tookNs);
      status.totalOkNs += tookNs;
    }
    if (attempt.outcome !== 'ok' || tookNs > 2 * fastestNs + usualJitterNs) status.slow++;
    if (isSent(attempt)) status.counts[attempt.outcome]++;
    if (attempt.outcome === 'ok' || isThrottled(attempt)) acknowledged(sent.invokedNs);
    else if (isSent(attempt)) status.lastError = attempt.error?.name ?? null;
    write(value, sent, attempt);
  };

  const acknowledged = (sentNs: number) => {
    const nowNs = clock.now();
    if (nowNs - (status.lastOkNs ?? nowNs) > noticeableNs) status.steadySinceNs = null;
    status.steadySinceNs ??= nowNs;
    status.lastOkNs = nowNs;
    status.lastOkSentNs = Math.max(status.lastOkSentNs ?? 0, sentNs);
  };

  const send = (scheduledNs: number) => {
    const value = `${process}/${sequence++}`;
    const invokedNs = clock.now();
    if (options.isIdle?.()) {
      // An outage goes on as long as earlier attempts wait.
      const error = { name: inFlight.size === 0 ? 'IDLE' : 'HELD_BACK' };
      write(value, { scheduledNs, invokedNs }, { outcome: 'fail', error });
      return;
    }
    if (inFlight.size >= maxInFlight && invokedNs - lastSentNs < noticeableNs) {
      status.steadySinceNs = null;
      write(value, { scheduledNs, invokedNs }, { outcome: 'fail', error: { name: 'HELD_BACK' } });
      return;
    }
    lastSentNs = invokedNs;
    const answered = producer.send(partition, value).then((attempt) => complete(value, attempt));
    inFlight.set(value, { scheduledNs, invokedNs, answered });
    status.inFlight = inFlight.size;
  };

  return {
    status,
    send,
    changeInterval(intervalMs: number) {
      noticeableNs = getNoticeableNs(intervalMs);
      status.steadySinceNs = null;
    },
    allAnswered: () => Promise.allSettled(Array.from(inFlight.values(), ({ answered }) => answered)),
    giveUp() {
      for (const value of [...inFlight.keys()]) complete(value, unanswered);
    },
  };
}
