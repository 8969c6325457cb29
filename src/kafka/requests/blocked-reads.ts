/** Notices when a reader of committed records has waited behind a transaction that was then aborted. */
import type { FetchedPage } from './raw-fetch.ts';

/**
 * @param onAborted gets how long the reader of one partition has waited
 * @returns a function that takes each response, with the offset that was requested
 */
export function trackBlockedReads(
  onAborted: (waitedMs: number) => void,
): (offset: number, page: FetchedPage, nowMs: number) => void {
  let sinceMs: number | undefined;
  return (offset, { bytes, highWatermark, abortedTransactions }, nowMs) => {
    if (bytes.length === 0) {
      // The broker has more records, but returns none from the first offset of an open transaction on.
      if (highWatermark > offset) sinceMs ??= nowMs;
      return;
    }
    const isAborted = abortedTransactions.some(({ firstOffset }) => firstOffset === offset);
    if (sinceMs !== undefined && isAborted) onAborted(nowMs - sinceMs);
    sinceMs = undefined;
  };
}
