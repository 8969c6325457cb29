/**
 * Which inputs a service has not put out yet. It decides only how long to wait: the verdict comes from the
 * history.
 */
import { max, sum } from 'd3-array';
import type { WaitingInput } from '../events.ts';
import type { Input } from './inputs.ts';

export type PendingInputs = ReturnType<typeof trackPendingInputs>;

interface SentInput extends Pick<Input, 'role' | 'source'> {
  sentMs: number;
  isAcknowledged?: boolean;
  /** Until its result was seen. */
  tookMs?: number;
  /** Missing without an acknowledgement of Kafka. */
  offset?: number | undefined;
}

interface InputPartition {
  /** The number of the newest input that came out. */
  newest: number;
  /** When any input came out last, by `performance.now()`. */
  atMs: number;
  /** How many outputs of others had come until then. */
  foreignOutputs: number;
}

/** An input that takes longer has waited in a backlog. */
const backlogMs = 10_000;

export function trackPendingInputs() {
  const waiting = new Map<number, SentInput>();
  const received = new Map<number, SentInput>();
  /** They are not missing, but they do not show that the service works either. */
  const deadLetters = new Set<number>();
  const sources = new Map<string, InputPartition>();
  /** Outputs without the id of an input. */
  const foreign = { count: 0, atMs: -Infinity };
  let sent = 0;
  /** When the service last worked off a backlog. */
  let busyAtMs = -Infinity;
  const getInput = (number: number) => waiting.get(number) ?? received.get(number);
  const markOutput = (source: string, newest: number) =>
    sources.set(source, { newest, atMs: performance.now(), foreignOutputs: foreign.count });
  /** The records of others between the newest input that came out of a partition and its next input. */
  const countForeignInputs = (source: string): number => {
    const passed = received.get(sources.get(source)!.newest)?.offset ?? Infinity;
    const next = waiting.values().find((input) => input.source === source && (input.offset ?? -1) > passed);
    return next === undefined ? 0 : next.offset! - passed - 1;
  };
  return {
    send({ number, role, source }: Pick<Input, 'number' | 'role' | 'source'>) {
      sent = number + 1;
      if (role === 'left-out') return;
      waiting.set(number, { role, source, sentMs: performance.now() });
      if (!sources.has(source)) markOutput(source, -1);
    },
    acknowledge(number: number, offset?: number) {
      const input = getInput(number);
      if (input !== undefined) Object.assign(input, { offset, isAcknowledged: true });
    },
    /** Whether any of these input partitions certainly has work for the service. */
    hasAcknowledged: (some: readonly string[]) =>
      waiting
        .values()
        .some(
          ({ role, source, isAcknowledged }) => role !== 'warm-up' && isAcknowledged && some.includes(source),
        ),
    /** The judged inputs that were acknowledged. */
    listAcknowledged: (): number[] =>
      [...received, ...waiting].flatMap(([number, { role, isAcknowledged }]) =>
        role === 'judged' && isAcknowledged ? number : [],
      ),
    /** For an input that need not come out. */
    forget: (number: number) => void waiting.delete(number),
    /** For the next run. */
    forgetAll() {
      for (const known of [waiting, received, deadLetters]) known.clear();
    },
    /** The inputs from this number on that have appeared nowhere. */
    countWaiting: (from: number): number =>
      [...waiting.keys()].filter((number) => number >= from && !deadLetters.has(number)).length,
    countSources: (): number => sources.size,
    receive(number: number) {
      const input = waiting.get(number);
      if (input === undefined) return;
      waiting.delete(number);
      received.set(number, { ...input, tookMs: performance.now() - input.sentMs });
      if (performance.now() - input.sentMs > backlogMs) busyAtMs = performance.now();
      markOutput(input.source, Math.max(number, sources.get(input.source)!.newest));
    },
    /** The result of its key no longer includes the input. */
    withdraw(number: number) {
      const input = received.get(number);
      if (!input?.isAcknowledged) return;
      received.delete(number);
      waiting.set(number, input);
    },
    receiveDeadLetter: (number: number) => void deadLetters.add(number),
    deadLetters: deadLetters as ReadonlySet<number>,
    receiveForeign() {
      foreign.count++;
      foreign.atMs = performance.now();
    },
    /** The longest time that a judged input of this run has taken so far, in ms. */
    getSlowestMs: (): number =>
      max(received.values(), ({ role, tookMs }) => (role === 'judged' ? tookMs : 0)) ?? 0,
    hasAny: () => received.size > 0,
    /** For how long no new input has come out at all, in ms. */
    getIdleMs: (): number => performance.now() - Math.max(...sources.values().map(({ atMs }) => atMs)),
    /** The number of the next input. */
    next: () => sent,
    /** The input partitions from which no input of this number or a later one has come out. */
    listBehind: (number: number) =>
      [...sources].flatMap(([source, { newest }]) => (newest < number ? source : [])),
    /**
     * For how long nothing has come out of these input partitions, in ms. A backlog excuses that: old inputs
     * of other partitions, or records of others. Those excuse only as many outputs as there are records
     * ahead, because steady traffic is no backlog.
     */
    getSilenceMs(some: readonly string[]): number {
      const partitions = some.map((source) => sources.get(source)!);
      const ahead = sum(some, countForeignInputs);
      const done = foreign.count - Math.max(...partitions.map(({ foreignOutputs }) => foreignOutputs));
      if (done < ahead) busyAtMs = Math.max(busyAtMs, foreign.atMs);
      return performance.now() - Math.max(busyAtMs, ...partitions.map(({ atMs }) => atMs));
    },
    /**
     * Whether so many inputs in a row have come out, from this number on. Inputs that were not written do not
     * count.
     */
    hasRow(from: number, length: number): boolean {
      let inRow = 0;
      for (let number = from; number < sent && inRow < length; number++) {
        if (waiting.has(number) && !deadLetters.has(number)) inRow = 0;
        else if (received.has(number)) inRow++;
      }
      return inRow === length;
    },
    /** Where Kafka has stored these missing inputs. */
    locate: (numbers: ReadonlySet<number>): WaitingInput[] =>
      [...waiting].flatMap(([number, { source, offset }]) =>
        numbers.has(number) && offset !== undefined ? { number, source, offset } : [],
      ),
    getAgeMs: (number: number): number => performance.now() - getInput(number)!.sentMs,
    listMissing: () =>
      [...waiting].flatMap(([number, { role }]) =>
        role === 'judged' && !deadLetters.has(number) ? number : [],
      ),
  };
}
