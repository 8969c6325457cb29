import type { Drawing } from '../../judge/extensions/view.ts';
import type { Load } from './measure/index.ts';
import type { LoadOverTime, LoadPoint } from './timeline.ts';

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
