import type { Entry } from './entry.ts';
import type { Fold } from './measures/fold.ts';

/** One by one, or in blocks: a promise for each of millions of entries takes long. */
export type Entries = AsyncIterable<Entry | Iterable<Entry>> | Iterable<Entry>;

/** An entry is written at most this long after its own time, unless a stall delayed all entries. */
const maxDelayNs = 2_000_000_000;

/** Entries are sorted in batches of this length, because sorting after each entry would be slow. */
const batchNs = maxDelayNs / 8;

/** More wait only during the final read of a long run, whose records would then fill the memory. */
const manyEntries = 10_000;

/**
 * Gives the entries of a history to a fold, sorted by time. The file is nearly sorted: log lines have the
 * time of their node, and a stall is recorded when it is over. Operations are sorted by completion, and a
 * stall by its start, so that it precedes the entries that it delayed.
 */
export async function addInOrder(entries: Entries, fold: Pick<Fold<unknown>, 'add'>): Promise<void> {
  let pending: Entry[] = [];
  let newestNs = -Infinity;
  let oldestNs = Infinity;
  let lastNs = -Infinity;
  let isSorted = true;
  let maxPending = manyEntries;
  const compare = (a: Entry, b: Entry) => getTimeNs(a) - getTimeNs(b);
  function take(entry: Entry): void {
    const timeNs = getTimeNs(entry);
    isSorted &&= timeNs >= lastNs;
    lastNs = timeNs;
    pending.push(entry);
    oldestNs = Math.min(oldestNs, timeNs);
    newestNs = Math.max(newestNs, timeNs);
    if (newestNs - oldestNs < maxDelayNs + batchNs && pending.length <= maxPending) return;
    if (!isSorted) pending.sort(compare);
    let done = 0;
    for (; getTimeNs(pending[done]!) <= newestNs - maxDelayNs; done++) fold.add(pending[done]!);
    pending = pending.slice(done);
    if (pending.length > manyEntries) pending = addReadsAhead(pending, fold);
    maxPending = pending.length + manyEntries;
    oldestNs = getTimeNs(pending[0]!);
    lastNs = getTimeNs(pending.at(-1)!);
    isSorted = true;
  }
  for await (const block of entries) for (const entry of 'type' in block ? [block] : block) take(entry);
  for (const entry of pending.sort(compare)) fold.add(entry);
}

/**
 * Lets the records of the final read overtake the events that no checker relates to them.
 * @returns the entries that still wait, and at least the last one
 */
function addReadsAhead(sorted: readonly Entry[], fold: Pick<Fold<unknown>, 'add'>): Entry[] {
  const isRead = ({ kind }: Entry): boolean => kind === 'read' || kind === 'replica-read';
  const mustStayAhead = (entry: Entry): boolean =>
    entry.type === 'operation' ? !isRead(entry) : entry.kind === 'phase' || entry.kind === 'leadership';
  // Without such an entry, -1 selects the last one.
  const end = sorted.findIndex(mustStayAhead);
  const overtaking = sorted.slice(0, end);
  for (const entry of overtaking) if (isRead(entry)) fold.add(entry);
  return [...overtaking.filter((entry) => !isRead(entry)), ...sorted.slice(end)];
}

export async function sortByTime(entries: Entries): Promise<Entry[]> {
  const sorted: Entry[] = [];
  await addInOrder(entries, { add: (entry) => void sorted.push(entry) });
  return sorted;
}

function getTimeNs(entry: Entry): number {
  if (entry.type === 'operation') return entry.completedNs;
  return entry.kind === 'harness-stall' ? entry.fromNs : entry.timeNs;
}
