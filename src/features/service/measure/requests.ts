import { z } from 'zod';
import type { Fold } from '../../../model/history/measures/fold.ts';
import { count, ms } from '../../../model/history/measures/schema.ts';
import { ceilMs } from '../../../model/history/measures/time.ts';
import { answerWithinMs } from '../endpoint.ts';

export const requests = z.object({
  accepted: count('Requests that got a 2xx status'),
  refused: count('Requests that got another status, or no connection. They never count as lost'),
  unanswered: count('Requests that timed out, or whose connection broke. They never count as lost'),
  timedOut: count(
    `Requests that had no answer after ${answerWithinMs / 1_000} s; missing if unknown`,
  ).optional(),
  longestMs: ms('The longest time in which the API accepted no request'),
});

/** A timer can fire slightly early. */
const timerErrorMs = 100;

export function measureRequests(): Fold<z.output<typeof requests>> {
  const counts = { ok: 0, fail: 0, unknown: 0 };
  let acceptedNs: number | undefined;
  let isRefusing = false;
  let longestNs = 0;
  let timedOut = 0;
  return {
    add(entry) {
      // An API that gets no requests is not unavailable.
      if (entry.kind === 'inputs-scaled') [acceptedNs, isRefusing] = [undefined, false];
      if (entry.type !== 'event' || entry.kind !== 'input' || entry.role === 'warm-up') return;
      const { role, outcome, sentNs, timeNs } = entry;
      if (role === 'judged') {
        counts[outcome]++;
        if (outcome === 'unknown' && ceilMs(timeNs - sentNs) > answerWithinMs - timerErrorMs) timedOut++;
      }
      acceptedNs ??= sentNs;
      // At the end, an old request can time out long after the API has accepted the last one.
      if (outcome !== 'ok' && sentNs < acceptedNs) return;
      longestNs = Math.max(longestNs, timeNs - (isRefusing ? acceptedNs : Math.max(acceptedNs, sentNs)));
      isRefusing = outcome !== 'ok';
      if (!isRefusing) acceptedNs = timeNs;
    },
    result: () => ({
      accepted: counts.ok,
      refused: counts.fail,
      unanswered: counts.unknown,
      timedOut,
      longestMs: ceilMs(longestNs),
    }),
  };
}
