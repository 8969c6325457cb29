/**
 * Stands in for the results of a service that has no output: an input counts as consumed when the group has
 * committed past it. Fetches would prove less, because most libraries keep fetching while a handler hangs.
 */
import type { Admin } from '../../../kafka/requests/admin.ts';
import { pause } from '../../../kafka/workloads/observers/observation.ts';
import type { Emit } from '../../../model/history/clock.ts';
import type { ServiceProgress } from '../progress/progress.ts';
import { findJoinedReader, type GroupObserver, type NewGroups, observeGroup } from './group.ts';
import type { Input } from './inputs.ts';
import { type RecordFormat, toLineRecord } from './records.ts';
import type { OnResult, Sink } from './sink.ts';

export interface CommitContext {
  admin: Admin;
  format: RecordFormat;
  groups: NewGroups | undefined;
  getProgress(): ServiceProgress;
}

const searchEveryMs = 500;
/** The first intervals are those of the warm-up. Faults make later ones longer. */
const sampledIntervals = 9;

export function openCommitSink(topics: readonly string[], context: CommitContext, onResult: OnResult): Sink {
  const { admin, format, groups, getProgress } = context;
  const stop = new AbortController();
  let waiting: Input[] = [];
  const committedAtMs = new Map<string, number>();
  const intervalsMs: number[] = [];
  const onEvent: Emit = (event) => {
    if (event.kind !== 'pipeline-committed') return;
    const own = waiting.filter(({ source }) => source === event.source);
    const last = own.findLastIndex(({ offset = Infinity }) => offset < event.offset);
    // An input without an acknowledgement has no offset, but was written before the later ones, if at all.
    const passed = new Set(own.slice(0, last + 1).filter(({ offset = -1 }) => offset < event.offset));
    if (passed.size === 0) return;
    const previousMs = committedAtMs.get(event.source);
    if (previousMs !== undefined && intervalsMs.length < sampledIntervals)
      intervalsMs.push(performance.now() - previousMs);
    committedAtMs.set(event.source, performance.now());
    waiting = waiting.filter((input) => !passed.has(input));
    for (const { number } of passed)
      onResult(toLineRecord(format.fill('{id}', number)), { partition: 0, offset: number });
  };
  const observing = (async (): Promise<GroupObserver | undefined> => {
    for (; !stop.signal.aborted; await pause(searchEveryMs, stop.signal)) {
      const group =
        findJoinedReader(getProgress(), topics) ?? (await groups?.findReader(topics).catch(() => undefined));
      if (group !== undefined) return await observeGroup(admin, group, topics, onEvent);
    }
    return undefined;
  })();
  return {
    noticeInput(input) {
      if (input.outcome !== 'fail' && input.role !== 'aborted') waiting.push(input);
    },
    reachEnd: async () => true,
    getLagMs: () => Math.ceil(intervalsMs.toSorted((a, b) => a - b)[intervalsMs.length >> 1] ?? 0),
    async stop() {
      stop.abort();
      await (await observing)?.[Symbol.asyncDispose]();
    },
  };
}
