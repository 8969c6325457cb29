/** Alert rules that Prometheus evaluates during a run. */

import type { Feature } from '../../judge/extensions/feature.ts';
import type { ResultsExtension } from '../../judge/extensions/installed.ts';
import type { StepChart } from '../../judge/extensions/view.ts';
import { row } from '../../judge/extensions/view.ts';
import { listEvents, mapResult } from '../../model/history/measures/fold.ts';
import { nsPerMs } from '../../model/history/measures/time.ts';
import { events } from './events.ts';
import { type Alerts, measureAlerts, alerts as schema } from './measure.ts';
import { showRun, showSuite } from './pages.ts';
import { describeAlerts } from './summary.ts';

type MetricOverTime = Omit<StepChart, 'note'>;

export const alerts: Feature<Alerts | null, MetricOverTime[]> = {
  events,
  schema: schema.default(null),
  measure: measureAlerts,
  summary: (alerts, run) => ({ last: [row('alerts', 'Alerts', describeAlerts(alerts, run))] }),
  trackedAs: 'metrics',
  track: () =>
    mapResult(listEvents('metric'), (metrics) =>
      metrics.map(({ name, values }) => ({
        name,
        values: values.map(({ atNs, value }) => ({ atMs: Math.round(atNs / nsPerMs), value })),
      })),
    ),
  draw: ({ rules }, metrics = []) => ({
    signals: { label: 'alerts', rows: rules.map(({ name, active }) => ({ name, active })) },
    steps: metrics.map((metric) => ({ ...metric, note: 'scraped by Prometheus every 5 s' })),
  }),
};

export const results = {
  features: { alerts },
  runSections: (run, output) => output === 'html' && run.alerts && showRun(run.alerts),
  suiteSections: ({ results }, output) => ({ after: showSuite(results, output) }),
} satisfies ResultsExtension;

declare module '../../base/extension-types.ts' {
  interface AddedResults {
    alerts: Alerts | null;
  }
  interface AddedTimelines {
    /** As Prometheus saw them. Missing in older timelines. */
    metrics?: MetricOverTime[];
  }
}
