/** Outages of the test topic that say nothing about the user's topics. */
import { shortenList } from '../../../base/text/words.ts';
import type { MeasuredRun } from '../../../judge/formats/run-json.ts';
import { findLongestOutage } from '../../../judge/verdicts/checks/unavailability.ts';
import { nameBroker } from '../../../model/cluster/watched.ts';
import type { Availability, Window } from '../../../model/history/measures/windows.ts';
import type { MeasuredChange } from '../measure.ts';

/** @returns the run without these outages of the test topic. An unaffected `produce` is the same object. */
export function excuseOutages(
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
