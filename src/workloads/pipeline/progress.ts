/** Which inputs a pipeline has not put out yet. It decides only how long to wait: the verdict comes from the history. */
import type { Input } from './inputs.ts';

export type Progress = ReturnType<typeof trackProgress>;

/** An input that takes longer has waited in a backlog. */
const backlogMs = 10_000;

export function trackProgress() {
  const waiting = new Map<
    number,
    Pick<Input, 'role' | 'source'> & { sentMs: number; isAcknowledged?: true }
  >();
  /** By input partition: the number of the newest input that came out, and when any came out, by `performance.now()`. */
  const sources = new Map<string, { newest: number; atMs: number }>();
  let sent = 0;
  /** When an old input came out last. */
  let busyAtMs = -Infinity;
  return {
    send({ number, role, source }: Pick<Input, 'number' | 'role' | 'source'>) {
      sent = number + 1;
      if (role === 'left-out') return;
      waiting.set(number, { role, source, sentMs: performance.now() });
      if (!sources.has(source)) sources.set(source, { newest: -1, atMs: performance.now() });
    },
    acknowledge(number: number) {
      const input = waiting.get(number);
      if (input !== undefined) input.isAcknowledged = true;
    },
    /** Whether any of these input partitions certainly has work for the pipeline. */
    hasAcknowledged: (some: readonly string[]) =>
      waiting
        .values()
        .some(
          ({ role, source, isAcknowledged }) => role !== 'warm-up' && isAcknowledged && some.includes(source),
        ),
    /** For an input that is not in the log. */
    forget: (number: number) => void waiting.delete(number),
    receive(number: number) {
      const input = waiting.get(number);
      if (input === undefined) return;
      waiting.delete(number);
      if (performance.now() - input.sentMs > backlogMs) busyAtMs = performance.now();
      const newest = Math.max(number, sources.get(input.source)!.newest);
      sources.set(input.source, { newest, atMs: performance.now() });
    },
    hasAny: () => [...sources.values()].some(({ newest }) => newest >= 0),
    /** The number of the next input. */
    next: () => sent,
    /** The input partitions from which no input of this number or a later one has come out. */
    listBehind: (number: number) =>
      [...sources].flatMap(([source, { newest }]) => (newest < number ? source : [])),
    /** For how long nothing has come out of these input partitions, in ms. A backlog of others excuses that. */
    getSilenceMs: (some: readonly string[]) =>
      performance.now() - Math.max(busyAtMs, ...some.map((source) => sources.get(source)!.atMs)),
    /** Whether so many inputs in a row have come out, from this number on. */
    hasRow(from: number, length: number): boolean {
      let inRow = 0;
      for (let number = from; number < sent && inRow < length; number++)
        inRow = waiting.has(number) ? 0 : inRow + 1;
      return inRow === length;
    },
    listMissing: () => [...waiting].flatMap(([number, { role }]) => (role === 'judged' ? number : [])),
  };
}
