/** If only kafka-chaos may have been locked out, its outage proves nothing about the user's clients. */
import { formatDuration } from '../../../base/text/words.ts';
import type { MeasuredRun } from '../../../judge/formats/run-json.ts';
import { findLongest } from '../../../judge/verdicts/checks/unavailability.ts';
import type { Window } from '../../../model/history/measures/windows.ts';
import type { MeasuredChange } from '../measure.ts';
import { excuseOutages } from './excuse-outages.ts';

/** For noticing the silence, and for connecting again. */
const marginMs = 5_000;

/** @returns why the watch was blind, if it was so for nearly all of this outage */
export function explainBlindness(
  { fromMs, atMostMs }: Window,
  { blindSpots = [] }: MeasuredChange,
): string | undefined {
  const toMs = fromMs + atMostMs;
  const overlapping = blindSpots
    .filter((each) => each.fromMs < toMs && each.toMs > fromMs)
    .sort((a, b) => a.fromMs - b.fromMs);
  let blindUntilMs = fromMs;
  for (const each of overlapping)
    if (each.fromMs <= blindUntilMs + marginMs) blindUntilMs = Math.max(blindUntilMs, each.toMs);
  return toMs <= blindUntilMs + marginMs ? overlapping[0]?.reason : undefined;
}

/** @returns the run without such outages, and the doubt that they leave; undefined if it has none */
export function excuseBlindSpots(
  measured: MeasuredRun,
  change: MeasuredChange,
): { run: MeasuredRun; doubt: string } | undefined {
  const isBlind = (window: Window): boolean => explainBlindness(window, change) !== undefined;
  const longest = findLongest(measured.produce.partitions.flatMap(({ windows }) => windows.filter(isBlind)));
  if (longest === null) return undefined;
  const run = excuseOutages(measured, (_, window) => isBlind(window));
  // What the metadata does not show was inferred from the probe.
  const otherTopics = run.otherTopics && {
    ...run.otherTopics,
    affected: run.otherTopics.affected.map((each) => ({
      ...each,
      outageMs: Math.max(each.offlineMs, each.refusedMs),
    })),
  };
  const doubt = `kafka-chaos could not measure for ${formatDuration(longest.atMostMs)}, and cannot tell whether your clients were affected: ${explainBlindness(longest, change)}`;
  return { run: { ...run, otherTopics }, doubt };
}
