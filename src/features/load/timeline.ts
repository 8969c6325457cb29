/** The background load over time. */
import { combineFolds, type Fold, listEvents, mapResult } from '../../history/measures/fold.ts';
import { getPercentile, getRate, sum } from './measure/samples.ts';
import { nsPerMs } from '../../history/measures/time.ts';
import type { LoadOverTime } from '../../results/timeline/timeline-json.ts';

const maxPoints = 600;

/** @returns null without a load */
export function trackLoad(): Fold<LoadOverTime | null> {
  const events = combineFolds({
    began: listEvents('load-began'),
    samples: listEvents('load'),
    replicas: listEvents('load-replicas'),
  });
  return mapResult(events, ({ began: [began], samples, replicas }) => {
    if (began === undefined) return null;
    // The last sample can be a few milliseconds long.
    const whole = samples.filter(({ forMs }) => forMs >= 500);
    const perPoint = Math.ceil(whole.length / maxPoints);
    const groups = Map.groupBy(whole, (_, index) => Math.floor(index / perPoint)).values();
    const points = Array.from(groups, (group) => {
      const { timeNs } = group.at(-1)!;
      const brokers = replicas.findLast((each) => each.timeNs <= timeNs)?.brokers ?? [];
      return {
        fromMs: Math.round(group[0]!.timeNs / nsPerMs - group[0]!.forMs),
        toMs: Math.round(timeNs / nsPerMs),
        bytesPerSecond: getRate(group),
        p99Ms: getPercentile(group, 0.99),
        backlogBytes: Math.max(...group.map(({ backlogBytes }) => backlogBytes)),
        lagBytes: Math.max(...group.map(({ lagBytes }) => lagBytes)),
        missingBytes: sum(brokers.map(({ missingBytes }) => missingBytes ?? 0)),
      };
    });
    return { requestedBytesPerSecond: began.bytesPerSecond, points };
  });
}
