import type { Operation } from '../entry.ts';
import { nsPerMs } from './time.ts';

interface WaitingRecord {
  invokedNs: number;
  acknowledgedNs: number;
  /** Missing if the acknowledgement had none, as with acks=0. */
  offset: number | undefined;
}

/** No client waits longer for an acknowledgement, so delivered records without one are dropped then. */
const forgetAfterNs = 600_000 * nsPerMs;

/**
 * The records of one partition that wait for the consumer: from their acknowledgement until they are
 * delivered, or until a record behind them is. Otherwise a lost record would wait forever. (Checkers report
 * skipped records.)
 */
export function trackWaitingRecords() {
  /** By value, in order of acknowledgement. */
  const waiting = new Map<string, WaitingRecord>();
  /** By value, the delivery time of records that are not acknowledged yet. */
  const early = new Map<string, number>();

  function dropOld(nowNs: number): void {
    for (const [value, deliveredNs] of early) {
      if (nowNs - deliveredNs < forgetAfterNs) return;
      early.delete(value);
    }
  }

  return {
    acknowledge({ value, invokedNs, completedNs, offset }: Operation): void {
      if (!early.delete(value)) waiting.set(value, { invokedNs, acknowledgedNs: completedNs, offset });
    },
    /** Returns the records that no longer wait: the delivered one, if acknowledged, and those before it. */
    deliver({ value, completedNs, offset = -Infinity }: Operation) {
      const record = waiting.get(value);
      if (!waiting.delete(value)) early.set(value, completedNs);
      dropOld(completedNs);
      // A record without an offset is before every record that was sent after its acknowledgement.
      const isPassed = (other: WaitingRecord) =>
        other.offset === undefined
          ? record !== undefined && record.invokedNs > other.acknowledgedNs
          : other.offset <= offset;
      const passed: WaitingRecord[] = [];
      for (const [other, each] of waiting) {
        if (!isPassed(each)) break;
        waiting.delete(other);
        passed.push(each);
      }
      return { record, passed };
    },
    getLongestWaiting: (): WaitingRecord | undefined => waiting.values().next().value,
  };
}
