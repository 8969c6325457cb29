import { sum } from 'd3-array';
import type { Drawing } from '../../judge/extensions/view.ts';
import { combineFolds, type Fold, listEvents, mapResult } from '../../model/history/measures/fold.ts';
import { nsPerMs } from '../../model/history/measures/time.ts';
import type { Load } from './measure/index.ts';
import { getPercentile, getRate } from './measure/samples.ts';

/** The background load in a period of a second or more. */
interface LoadPoint {
  fromMs: number;
  toMs: number;
  /** Acknowledged. */
  bytesPerSecond: number;
  /** Of the writes that were acknowledged in the period; null if there were none. */
  p99Ms: number | null;
  /** What producers, consumers and the replicas of online brokers have to catch up on. */
  backlogBytes: number;
  lagBytes: number;
  missingBytes: number;
}

export interface LoadOverTime {
  requestedBytesPerSecond: number;
  points: LoadPoint[];
}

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

export function drawLoad(_: Load, overTime: LoadOverTime | undefined): Drawing {
  if (overTime === undefined) return {};
  const { points, requestedBytesPerSecond } = overTime;
  const periods = points.map(({ fromMs, toMs }) => ({ fromMs, toMs }));
  const list = (field: keyof LoadPoint) => points.map((point) => point[field]);
  return {
    charts: [
      {
        name: 'load-rate',
        title: 'Rate of the load',
        unit: 'bytes/s',
        periods,
        lines: { acknowledged: list('bytesPerSecond'), requested: points.map(() => requestedBytesPerSecond) },
      },
      {
        name: 'load-latency',
        title: 'Latency of the load',
        unit: 'ms',
        isLog: true,
        periods,
        lines: { p99: list('p99Ms') },
      },
      {
        name: 'load-backlog',
        title: 'Data to catch up on',
        unit: 'bytes',
        periods,
        lines: {
          producers: list('backlogBytes'),
          consumers: list('lagBytes'),
          replicas: list('missingBytes'),
        },
      },
    ],
  };
}
