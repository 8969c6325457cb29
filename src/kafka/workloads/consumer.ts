/** Consumer groups that read during the whole run. Every delivery is recorded as an operation. */

import { EnvironmentError } from '../../base/errors.ts';
import { createEmit, type RunClock } from '../../model/history/clock.ts';
import type { Entry, Operation } from '../../model/history/entry.ts';
import { applyBudget } from '../clients/kafkajs-budget.ts';
import { type ConsumerOptions, kafkajsConsumer } from '../clients/kafkajs-consumer.ts';
import type { GroupReports, Reading } from '../clients/library.ts';
import { connectionGate, type Gate } from '../requests/gate.ts';
import type { Delivery } from '../requests/payload.ts';
import { waitAtMost } from './open-loop.ts';

export type RunningConsumer = Awaited<ReturnType<typeof startConsumer>>;

/** Enough without a fault. If kafkajs takes longer, the closed gate keeps it away from the cluster. */
const closeLimitMs = 500;
/** A group waits a minute for lost members (kafkajs's rebalance timeout). */
const joinLimitMs = 90_000;
const idleNs = 1e9;
export const groupPrefix = 'kafka-chaos-';

/**
 * Names the group of an application so that it has the same coordinator as the group of the run: otherwise a
 * dead coordinator would affect some client libraries only. Kafka chooses it by the hash of the name, among
 * 50 partitions or among 3.
 * @param groupOfRun ends with a number that is new in each run, and so does the name
 */
export function nameGroup(application: string, groupOfRun: string): string {
  const partitions = 150;
  const partitionOf = (group: string) => Math.abs(javaHash(group)) % partitions;
  for (let n = Number(/\d+$/.exec(groupOfRun)); ; n++) {
    const name = `${groupPrefix}${application}-${n}`;
    if (partitionOf(name) === partitionOf(groupOfRun)) return name;
  }
}

/** `String.hashCode` of Java. */
const javaHash = (text: string) => Array.from(text).reduce((hash, c) => (31 * hash + c.charCodeAt(0)) | 0, 0);

interface GroupOptions {
  /** `consume` for the group of every run, and `deliver` for an application's. */
  kind: 'consume' | 'deliver';
  process: string;
  groupId: string;
  /** Receives deliveries, and rebalances, joins and failed commits as `group` events. */
  record(entry: Entry): void;
  signal: AbortSignal;
  /** Joins the group. */
  open(reports: GroupReports, signal: AbortSignal): Promise<Reading>;
  /** Ends its connections while it leaves the group. */
  disconnect?(): Promise<unknown>;
}

export type RunningGroup = Awaited<ReturnType<typeof startGroup>>;

/** @throws EnvironmentError if the consumer cannot join its group in time */
export async function startGroup(clock: RunClock, options: GroupOptions) {
  const { kind, process, groupId, record, signal, open, disconnect } = options;
  const emit = createEmit(clock, record);
  const timeout = AbortSignal.timeout(joinLimitMs);
  const next = new Map<number, number>();
  let lastDeliveryNs: number | null = null;
  let stopped = false;
  const reports: GroupReports = {
    onDelivery(delivery) {
      if (stopped) return;
      lastDeliveryNs = clock.now();
      record(toReadOperation(lastDeliveryNs, kind, process, delivery));
    },
    onPosition(partition, offset) {
      if (!stopped) next.set(partition, Math.max(next.get(partition) ?? 0, offset));
    },
    onGroup(change) {
      if (!stopped) emit({ kind: 'group', group: groupId, ...change });
    },
  };
  const first = await open(reports, AbortSignal.any([signal, timeout])).catch((error: unknown) => {
    stopped = true;
    if (!timeout.aborted || signal.aborted) throw error;
    throw new EnvironmentError(`${process} could not join its group within ${joinLimitMs / 1_000} s`);
  });
  /** Undefined after a kill, until its successor has joined the group. */
  let consumer: typeof first | undefined = first;
  let joining: Promise<void> | undefined;
  const ending = new AbortController();
  const join = async (): Promise<void> => {
    const limit = AbortSignal.any([signal, ending.signal]);
    try {
      consumer = await open(reports, limit);
    } catch (error) {
      const what = `the consumer of ${process} could not be restarted: ${(error as Error).message}`;
      if (!limit.aborted) emit({ kind: 'trouble', what, task: 'environment' });
    }
    joining = undefined;
  };
  let ended: Promise<unknown> | undefined;
  const end = async () => {
    ending.abort();
    await joining;
    if (consumer === undefined) return;
    // Errors of the connections that are reset below do not matter.
    const closing = consumer.close().catch(() => {});
    if (disconnect === undefined) return await closing;
    await disconnect();
    // kafkajs may still try for seconds to leave the group.
    await waitAtMost(closeLimitMs, closing);
  };
  return {
    /** The time of the last delivery, in ns since the run began; null before the first. */
    lastDeliveryNs: () => lastDeliveryNs,
    process,
    hasExited: () => (consumer === undefined ? joining === undefined : (consumer.hasExited?.() ?? false)),
    async kill() {
      if (consumer?.kill === undefined) return;
      await consumer.kill();
      consumer = undefined;
    },
    /** Does not wait until the new consumer has joined, because that time is the outage. */
    restart() {
      if (consumer === undefined && !stopped) joining ??= join();
    },
    /** Whether all records below these offsets (by partition) were delivered. */
    hasReached(offsets: ReadonlyMap<number, number>) {
      // Most libraries do not tell that they passed the end of a transaction, which is a record, too.
      const isIdle = kind === 'deliver' && clock.now() - (lastDeliveryNs ?? 0) > idleNs;
      const margin = isIdle ? 2 : 0;
      return [...offsets].every(([partition, end]) => (next.get(partition) ?? 0) >= end - margin);
    },
    /** Leaves the group and closes the connections. Further calls have no effect. */
    async stop() {
      stopped = true;
      ended ??= end();
      await ended;
    },
  };
}

interface RunGroupOptions
  extends Pick<
      ConsumerOptions,
      'access' | 'topic' | 'readUncommitted' | 'settings' | 'groupId' | 'isSupervised'
    >,
    Pick<GroupOptions, 'record' | 'signal'> {
  members?: number | undefined;
}

/** The group that every run has. */
export async function startConsumer(
  clock: RunClock,
  { record, signal, members = 1, ...options }: RunGroupOptions,
) {
  const emit = createEmit(clock, record);
  const createGates = (): Gate[] => Array.from({ length: members }, connectionGate);
  let gates = createGates();
  const closeGates = () => Promise.all(gates.map((gate) => gate.close()));
  const join = (gate: Gate, reports: GroupReports, limit: AbortSignal) =>
    kafkajsConsumer({
      ...options,
      ...reports,
      sockets: applyBudget(gate.sockets),
      signal: limit,
      onIdleFetch: () => emit({ kind: 'idle-fetch' }),
      // The only lines are about requests that had no answer in time.
      log: () => emit({ kind: 'request-timeout', client: 'kafkajs', does: 'reads' }),
    });
  const group = await startGroup(clock, {
    kind: 'consume',
    process: 'consumer',
    groupId: options.groupId,
    record,
    signal,
    async open(reports, limit) {
      const joining = gates.map((gate) => join(gate, reports, limit));
      const close = async () =>
        void (await Promise.allSettled(joining.map(async (each) => (await each).close())));
      const joined = await Promise.all(joining).catch((error: unknown) => {
        void close();
        throw error;
      });
      const kill = async (): Promise<void> => {
        await closeGates();
        gates = createGates();
        // The old gates stay closed, so its attempts to leave the group reach no broker.
        void close();
      };
      return { hasExited: () => joined.every((each) => each.hasExited?.()), close, kill };
    },
    // Otherwise kafkajs waits for its pending fetches, which take up to 5 s without new records.
    disconnect: closeGates,
  });
  /** The gate can cut off the first member alone. */
  return { ...group, getGate: (): Gate => gates[0]! };
}

export function toReadOperation(
  timeNs: number,
  kind: 'consume' | 'deliver' | 'read' | 'replica-read',
  process: string,
  record: Delivery & Pick<Operation, 'leaderEpoch' | 'broker'>,
): Operation {
  const { corrupted, ...rest } = record;
  return {
    type: 'operation',
    kind,
    process,
    outcome: 'ok',
    scheduledNs: timeNs,
    invokedNs: timeNs,
    completedNs: timeNs,
    ...rest,
    ...(corrupted && { corrupted }),
  };
}
