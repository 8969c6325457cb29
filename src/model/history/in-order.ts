import type { Entry } from './entry.ts';

/** An entry is written at most this long after its own time, unless a stall delayed all entries. */
const maxDelayNs = 2_000_000_000;

/** Entries are sorted in batches of this length, because sorting after each entry would be slow. */
const batchNs = maxDelayNs / 8;

/**
 * Sorts the entries of a history by time. The file is nearly sorted: log lines have the time of their node,
 * and a stall is recorded when it is over. Operations are sorted by completion, and a stall by its start, so
 * that it precedes the entries that it delayed.
 */
export async function* sortByTime(entries: AsyncIterable<Entry> | Iterable<Entry>): AsyncGenerator<Entry> {
  let pending: Entry[] = [];
  let newestNs = -Infinity;
  let oldestNs = Infinity;
  let lastNs = -Infinity;
  let isSorted = true;
  const compare = (a: Entry, b: Entry) => getTimeNs(a) - getTimeNs(b);
  for await (const entry of entries) {
    const timeNs = getTimeNs(entry);
    isSorted &&= timeNs >= lastNs;
    lastNs = timeNs;
    pending.push(entry);
    oldestNs = Math.min(oldestNs, timeNs);
    newestNs = Math.max(newestNs, timeNs);
    if (newestNs - oldestNs < maxDelayNs + batchNs) continue;
    if (!isSorted) pending.sort(compare);
    let done = 0;
    for (; getTimeNs(pending[done]!) <= newestNs - maxDelayNs; done++) yield pending[done]!;
    pending = pending.slice(done);
    oldestNs = getTimeNs(pending[0]!);
    lastNs = getTimeNs(pending.at(-1)!);
    isSorted = true;
  }
  yield* pending.sort(compare);
}

function getTimeNs(entry: Entry): number {
  if (entry.type === 'operation') return entry.completedNs;
  return entry.kind === 'harness-stall' ? entry.fromNs : entry.timeNs;
}
