/**
 * Prometheus as a participant of a run: it gets the metrics of kafka_exporter, and reports its alerts and
 * metrics at the end.
 */

import { allSettledOrThrow } from '../../../base/promises.ts';
import type { EventBody } from '../../../model/history/entry.ts';
import type { Scene } from '../../../runner/loop/scene.ts';
import type { ParticipantKind } from '../../../runner/participants/participant.ts';
import { pushExporterMetrics } from './exporter-metrics.ts';
import type { Prometheus } from './prometheus.ts';
import { readAlerts } from './read-alerts.ts';
import { readMetrics } from './read-metrics.ts';

export const monitoring: ParticipantKind = {
  order: -1,
  starts: 'beside-probe',
  async start(scene, join) {
    const { cluster, admin, topic, group } = scene;
    if (cluster.prometheus === undefined) return;
    const prometheus = await cluster.prometheus.start(scene.signal, cluster.engineClock);
    const end = new AbortController();
    // Nobody waits for its end: requests to a broken cluster take long, and their errors are ignored.
    void pushExporterMetrics(prometheus, { admin, topic, group }, end.signal);
    join({
      collect: () => recordAlerts(prometheus, scene),
      [Symbol.asyncDispose]: async () => end.abort(),
    });
  },
};

/** Records alerts and metrics. If Prometheus does not respond, the run keeps its other results. */
async function recordAlerts(
  prometheus: Prometheus,
  { clock: ofRun, emitQuietly, report, signal }: Scene,
): Promise<void> {
  const clock = { ...ofRun, at: (timestampMs: number) => ofRun.at(prometheus.clock.toSteadyMs(timestampMs)) };
  const events = await allSettledOrThrow([readAlerts(prometheus, clock), readMetrics(prometheus, clock)])
    .then((found): EventBody[] => found.flat())
    .catch(({ message }: Error): EventBody[] => {
      signal.throwIfAborted();
      const what = `the alerts could not be checked, because Prometheus does not respond: ${message}`;
      report.say(what);
      return [{ kind: 'note', what }];
    });
  for (const event of events) emitQuietly(event);
}
