/** Prometheus during a run: its metrics of clients, and what it knows at the end. */

import { allSettledOrThrow } from '../../base/promises.ts';
import type { Say } from '../../base/say.ts';
import type { Prometheus, PrometheusServer } from '../../cluster/abilities.ts';
import type { Emit, RunClock } from '../../history/clock.ts';
import type { EventBody } from '../../history/entry.ts';
import { type Consumption, pushExporterMetrics } from './exporter-metrics.ts';
import { readAlerts } from './read-alerts.ts';
import { readMetrics } from './read-metrics.ts';

/** Starts Prometheus, and gives it the metrics of kafka_exporter until it is disposed. */
export async function startMonitoring(
  server: PrometheusServer,
  consumption: Consumption,
): Promise<Prometheus & Disposable> {
  const prometheus = await server.start();
  const end = new AbortController();
  // Nobody waits for its end: requests to a broken cluster take long, and their errors are ignored.
  void pushExporterMetrics(prometheus, consumption, end.signal);
  return { ...prometheus, [Symbol.dispose]: () => end.abort() };
}

/** Records alerts and metrics. Without an answer of Prometheus, the run keeps its other results. */
export async function recordMonitoring(
  prometheus: Prometheus,
  clock: RunClock,
  emit: Emit,
  say: Say,
): Promise<void> {
  const events = await allSettledOrThrow([readAlerts(prometheus, clock), readMetrics(prometheus, clock)])
    .then((found): EventBody[] => found.flat())
    .catch(({ message }: Error): EventBody[] => {
      const what = `the alerts could not be checked, because Prometheus does not respond: ${message}`;
      say(what);
      return [{ kind: 'note', what }];
    });
  for (const event of events) emit(event);
}
