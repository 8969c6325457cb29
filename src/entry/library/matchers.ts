/** The verdicts of the matchers for test runners, with the messages of their failures. */

import { inspect } from 'node:util';
import { formatDuration } from '../../base/text/words.ts';
import { type Found, listMissingIds } from './find-ids.ts';
import { acknowledgedBeforeRead, type FaultAwareWatch, type WatchResult } from './watch.ts';

export interface MatcherResult {
  pass: boolean;
  message(): string;
}

/**
 * Whether no outage was longer than a limit.
 * @throws Error if that is inconclusive, so that a test with `not` fails, too
 */
export function describeAvailability(result: WatchResult, limitMs: number): MatcherResult {
  // Test runners check no types, and every comparison with '5s' or NaN would pass.
  if (typeof limitMs !== 'number' || !(limitMs >= 0))
    throw new TypeError(`the limit must be a number of milliseconds, not ${inspect(limitMs)}`);
  const { name, windows, longestMs, thresholdMs, longestMaskedMs, ok, errors } = result;
  if (ok === 0) return fail(`${name} never succeeded: ${listErrors(errors)}`);
  // Shorter outages than the threshold are not noticed.
  const mostMs = Math.max(limitMs, thresholdMs);
  const longest = windows.find(({ atMostMs }) => atMostMs === longestMs);
  const limit = formatDuration(limitMs);
  if (windows.some(({ ongoing, atMostMs }) => ongoing && atMostMs <= mostMs)) {
    return fail(
      `${name} was still unavailable when the watch ended; call untilAvailable() first to wait for it to recover`,
    );
  }
  if (longest !== undefined && longest.atLeastMs > mostMs) {
    return fail(
      `${name} was unavailable for ${formatDuration(longestMs)}, longer than ${limit}: ${listErrors(errors)}`,
    );
  }
  if (longest !== undefined && longestMs > mostMs) {
    const [least, most] = [longest.atLeastMs, longestMs].map(formatDuration);
    throw new Error(
      `inconclusive: ${name} was unavailable for between ${least} and ${most}, so it may or may not have exceeded the limit of ${limit}`,
    );
  }
  if (longestMaskedMs > mostMs) {
    const stall = formatDuration(longestMaskedMs);
    throw new Error(
      `inconclusive: the test machine stalled for ${stall}, which may hide an outage of ${name}`,
    );
  }
  const took = longestMs === 0 ? 'was always available' : `was unavailable for ${formatDuration(longestMs)}`;
  return { pass: true, message: () => `${name} ${took}, which is within the limit of ${limit}` };
}

/**
 * Like `describeLosses`. An item that was acknowledged after the read began need not be among what was found.
 * @throws Error if such items cannot be told from lost ones
 */
export function describeLossesOfWatch(watch: FaultAwareWatch, found: Found): MatcherResult {
  const count = acknowledgedBeforeRead.get(found)?.get(watch);
  const result = describeLosses(watch.acknowledged.slice(0, count), found);
  if (result.pass || count !== undefined || !watch.isRunning()) return result;
  throw new Error(
    `inconclusive: some items were not found, but ${watch.name} is still running, so they may be newer than your read; call "await stop()" on the watch before you read`,
  );
}

/**
 * Whether every acknowledged string is among what was found.
 * @throws Error if the strings are no ids, or if `found` has neither records nor strings
 */
export function describeLosses(acknowledged: readonly string[], found: Found): MatcherResult {
  const [first] = acknowledged;
  const remedy =
    'so data loss cannot be checked; the watched function must return the id of the item that it wrote';
  if (first === undefined) throw new Error(`nothing was acknowledged, ${remedy}`);
  if (2 * new Set(acknowledged).size < acknowledged.length)
    throw new Error(`most calls returned the same text as another call, such as ${first}, ${remedy}`);
  const lost = listMissingIds(acknowledged, found);
  if (lost.length === 0)
    return { pass: true, message: () => `all ${acknowledged.length} acknowledged items were found` };
  const doubt =
    lost.length === acknowledged.length ? '; check that the watched function returns nothing but the id' : '';
  return fail(
    `${lost.length} of ${acknowledged.length} acknowledged items were lost, for example ${lost[0]}${doubt}`,
  );
}

function fail(message: string): MatcherResult {
  return { pass: false, message: () => message };
}

function listErrors(errors: WatchResult['errors']): string {
  const sorted = Object.entries(errors).sort(([, a], [, b]) => b - a);
  return sorted.map(([message, times]) => `${message} (${times} times)`).join(', ') || 'no call completed';
}
