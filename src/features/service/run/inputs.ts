/**
 * Writes the inputs of a service. Each is sent once, without retries, so the input has no duplicates of its
 * own.
 */
import { crc32 } from 'node:zlib';
import { writeAborted } from '../../../kafka/requests/aborted-records.ts';
import { type Schedule, startSchedule } from '../../../kafka/workloads/schedule.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { RunClock } from '../../../model/history/clock.ts';
import type { BodyOf } from '../../../model/history/entry.ts';
import type { InputRole } from '../events.ts';
import type { InputSender } from './input-sender.ts';
import type { RecordFormat } from './records.ts';

export type Input = BodyOf<'input'>;

interface InputOptions {
  access: Access;
  sender: InputSender;
  format: RecordFormat;
  /** Is called before an input is sent: its output can come before its acknowledgement. */
  onSend(input: Pick<Input, 'number' | 'role' | 'source'>): void;
  onResult(input: Input): void;
  onError(error: unknown): void;
}

export interface Place {
  topic: string;
  partition: number;
}

/** Inputs per second. */
export const maxRate = 1_000;

export type Inputs = ReturnType<typeof openInputs>;

export function openInputs(clock: RunClock, options: InputOptions) {
  const { access, sender, format, onSend, onResult, onError } = options;
  const inFlight = new Map<Promise<void>, string>();
  let next = 0;
  let schedule: Schedule | undefined;
  let hasAcknowledged = false;
  let lastError: string | undefined;
  let beforeNext: ((place: Place) => void) | undefined;
  const prepare = (wanted: InputRole) => {
    const number = next++;
    const record = format.create(number, wanted === 'judged');
    const { source, partition } = sender.place(record);
    const role = wanted !== 'aborted' && format.leavesOut(number) ? 'left-out' : wanted;
    const input = { number, role, source, key: crc32(record.key) };
    return {
      record: { ...record, partition },
      input: { kind: 'input', ...input, sentNs: clock.now() } as const,
    };
  };
  const send = (role: InputRole) => {
    const { record, input } = prepare(role);
    if ([...inFlight.values()].filter((source) => source === input.source).length >= sender.maxInFlight)
      return;
    beforeNext?.(record);
    onSend(input);
    const sending = sender.send(record, input.number).then(({ outcome, offset, error }) => {
      inFlight.delete(sending);
      hasAcknowledged ||= outcome === 'ok';
      lastError = error?.name;
      const id = format.returned?.getId(input.number);
      onResult({ ...input, outcome, ...(id && { id }), ...(offset !== undefined && { offset }) });
    });
    inFlight.set(sending, input.source);
  };
  /** Returns when each input has its result. */
  const pause = async () => {
    schedule?.stop();
    schedule = undefined;
    await Promise.all(inFlight.keys());
  };
  return {
    /** From now on, writes inputs of this role. */
    write(role: InputRole, perSecond: number) {
      schedule?.stop();
      const intervalMs = 1_000 / perSecond;
      const onDue = () => {
        try {
          send(role);
        } catch (error) {
          schedule?.stop();
          onError(error);
        }
      };
      schedule = startSchedule(clock, { intervalMs, checkEveryMs: intervalMs, onDue });
    },
    async writeAborted(count: number, signal: AbortSignal) {
      if (count === 0) return;
      const all = Array.from({ length: count }, () => prepare('aborted'));
      await writeAborted(
        access,
        all.map(({ record }) => record),
        signal,
      );
      for (const { input } of all) onResult({ ...input, outcome: 'ok' });
    },
    pause,
    /** Calls `send` just before the next input of this topic is sent, so that both records share a batch. */
    precedeNext(topic: string, send: (place: Place) => void): void {
      beforeNext = (place) => {
        if (place.topic !== topic) return;
        beforeNext = undefined;
        send(place);
      };
    },
    isPaused: (): boolean => schedule === undefined,
    sender,
    /** For a record that is written in another way. */
    takeNumber: (): number => next++,
    /** A sentence with the last error, if no input at all was acknowledged. */
    explainRefusal: (within: string): string | undefined =>
      hasAcknowledged
        ? undefined
        : lastError && `${sender.name} acknowledged no input ${within}: ${lastError}`,
    async close() {
      await pause();
      await sender.close();
    },
  };
}
