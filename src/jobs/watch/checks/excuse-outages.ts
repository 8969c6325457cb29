/** Outages of the test topic that say nothing about the user's topics and clients. */
import { formatDuration, shortenList } from '../../../base/text/words.ts';
import type { MeasuredRun } from '../../../judge/formats/run-json.ts';
import { findLongest, findLongestOutage } from '../../../judge/verdicts/checks/unavailability.ts';
import { nameBroker } from '../../../model/cluster/watched.ts';
import type { Availability, Window } from '../../../model/history/measures/windows.ts';
import type { MeasuredChange } from '../measure.ts';

/** @returns the run without these outages of the test topic. An unaffected `produce` is the same object. */
function excuseOutages(
  run: MeasuredRun,
  isExcused: (partition: number, window: Window) => boolean,
): MeasuredRun {
  const excuse = <T extends Availability>(availability: T): T => {
    const partitions = availability.partitions.map((each) => ({
      ...each,
      windows: each.windows.filter((window) => !isExcused(each.partition, window)),
    }));
    if (countWindows({ partitions }) === countWindows(availability)) return availability;
    return { ...availability, partitions, longestMs: findLongestOutage({ partitions })?.atMostMs ?? 0 };
  };
  return {
    ...run,
    produce: excuse(run.produce),
    consume: run.consume && excuse(run.consume),
    clients: mapValues(run.clients, (client) => ({ ...client, produce: excuse(client.produce) })),
    groups: mapValues(run.groups, (group) => ({
      ...excuse(group),
      silence: group.silence && excuse(group.silence),
    })),
  };
}

const countWindows = ({ partitions }: Pick<Availability, 'partitions'>): number =>
  partitions.flatMap(({ windows }) => windows).length;

const mapValues = <T>(byName: Record<string, T>, change: (value: T) => T): Record<string, T> =>
  Object.fromEntries(Object.entries(byName).map(([name, value]) => [name, change(value)]));

/** A controlled shutdown moves the leaders before the broker leaves. */
const shutdownMs = 5_000;

/**
 * A broker that the user has drained still has replicas of the test topic. Its stop affects nobody else.
 * @returns the run without the outages that such stops caused, and a note if there were any
 */
export function excuseDrainedBrokers(
  run: MeasuredRun,
  { emptyStops }: MeasuredChange,
): { run: MeasuredRun; notes: string[] } {
  const isExcused = (partition: number, window: Window): boolean =>
    emptyStops.some(
      ({ partitions, fromMs, toMs }) =>
        partitions.includes(partition) &&
        window.fromMs >= fromMs - shutdownMs &&
        window.fromMs < (toMs ?? Infinity),
    );
  const excused = excuseOutages(run, isExcused);
  const brokers = shortenList([...new Set(emptyStops.map(({ broker }) => nameBroker(broker)))].join(', '));
  const note = `${brokers} held no replicas of your topics when stopped, so the resulting outage of the test topic is ignored`;
  return { run: excused, notes: excused.produce === run.produce ? [] : [note] };
}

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

/**
 * If only kafka-chaos may have been locked out, its outage proves nothing about the user's clients.
 * @returns the run without such outages, and the doubt that they leave; undefined if it has none
 */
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
