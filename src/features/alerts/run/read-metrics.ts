/** Reads the metrics that people watch during an incident, as Prometheus saw them during a run. */

import type { RunClock } from '../../../model/history/clock.ts';
import type { BodyOf } from '../../../model/history/entry.ts';
import type { Prometheus, Series } from './prometheus.ts';

type MetricEvent = BodyOf<'metric'>;

const metrics = {
  'Under-replicated partitions': 'sum(kafka_server_replicamanager_underreplicatedpartitions)',
  'Active controllers': 'sum(kafka_controller_kafkacontroller_activecontrollercount)',
  'Slowest produce requests (ms)':
    'max(kafka_network_requestmetrics_totaltimems{request="Produce", quantile="0.99"})',
};

/** @throws EnvironmentError if Prometheus does not answer */
export function readMetrics({ query }: Prometheus, clock: RunClock): Promise<MetricEvent[]> {
  return Promise.all(
    Object.entries(metrics).map(async ([name, expression]): Promise<MetricEvent> => {
      const [series] = await query(expression, clock.startedAt.getTime());
      return { kind: 'metric', name, values: keepChanges(series?.values ?? [], clock) };
    }),
  );
}

/** Keeps the first of equal values. Where samples end or are missing, the value becomes null. */
export function keepChanges(samples: Series['values'], clock: Pick<RunClock, 'at'>): MetricEvent['values'] {
  const values: MetricEvent['values'] = [];
  const add = (atS: number, value: number | null) => {
    if (value !== values.at(-1)?.value) values.push({ atNs: clock.at(atS * 1_000), value });
  };
  for (const [i, [atS, text]] of samples.entries()) {
    const value = Number(text);
    add(atS, Number.isNaN(value) ? null : value);
    const [nextS] = samples[i + 1] ?? [Infinity];
    if (nextS - atS > 1.5) add(atS + 1, null);
  }
  return values;
}
