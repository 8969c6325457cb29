/** Alert rules that Prometheus evaluates during a run. */

import type { Feature } from '../../judge/extensions/feature.ts';
import type { ResultsExtension } from '../../judge/extensions/installed.ts';
import { row } from '../../judge/extensions/view.ts';
import { events } from './events.ts';
import { type Alerts, measureAlerts, alerts as schema } from './measure.ts';
import { describeAlerts } from './summary.ts';

export const alerts: Feature<Alerts | null> = {
  events,
  schema: schema.default(null),
  measure: measureAlerts,
  summary: (alerts, run) => ({ last: [row('alerts', 'Alerts', describeAlerts(alerts, run))] }),
};

export const results = { features: { alerts } } satisfies ResultsExtension;

declare module '../../base/extension-types.ts' {
  interface AddedResults {
    alerts: Alerts | null;
  }
}
