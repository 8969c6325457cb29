import { formatLongDuration, pluralize } from '../../base/text/words.ts';
import type { RunContext } from '../../judge/extensions/context.ts';
import type { Feature } from '../../judge/extensions/feature.ts';
import type { ResultsExtension } from '../../judge/extensions/installed.ts';
import { row, type StepChart } from '../../judge/extensions/view.ts';
import { listEvents, mapResult } from '../../model/history/measures/fold.ts';
import { nsPerMs } from '../../model/history/measures/time.ts';
import { events } from './events.ts';
import { type Alert, type Alerts, measureAlerts, alerts as schema } from './measure.ts';
import { showRun, showSuite } from './pages.ts';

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

const formatAfter = ({ name, afterMs }: Alert) => `${name} after ${formatLongDuration(afterMs ?? 0)}`;

/** "fired: KafkaBrokerDown after 4 s; would fire: KafkaUnderReplicated after 5 min 2 s". */
function describeAlerts(alerts: Alerts, { faults }: Pick<RunContext, 'faults'>): string {
  const select = (state: Alert['state']) =>
    alerts.rules
      .filter((rule) => rule.state === state)
      .toSorted((a, b) => (a.afterMs ?? 0) - (b.afterMs ?? 0));
  const parts = [
    ['fired', select('fired').map(formatAfter)],
    ['would fire if the fault lasted', select('pending').map(formatAfter)],
    [
      'may never fire, because "for" outlasts the range of the query',
      select('uncertain').map(({ name }) => name),
    ],
    ['reacted only during the healing', select('late').map(({ name }) => name)],
    ['false alarm', select('false alarm').map(({ name }) => name)],
  ] as const;
  const texts = parts
    .filter(([, names]) => names.length > 0)
    .map(([what, names]) => `${what}: ${names.join(', ')}`);
  const { withoutData } = alerts;
  const hasTimes = select('fired').length + select('pending').length > 0;
  return [
    ...(texts.length === 0 ? [`none of ${pluralize(alerts.rules.length, 'alert')} fired`] : texts),
    ...(hasTimes && faults.length > 1 ? ['times are measured from fault 1'] : []),
    ...(withoutData === 0 ? [] : [`${pluralize(withoutData, 'alert')} without data`]),
  ].join('; ');
}
