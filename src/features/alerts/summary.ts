import { formatLongDuration, pluralize } from '../../base/text/words.ts';
import type { RunContext } from '../../judge/extensions/context.ts';
import type { Alert, Alerts } from './measure.ts';

const formatAfter = ({ name, afterMs }: Alert) => `${name} after ${formatLongDuration(afterMs ?? 0)}`;

/** "fired: KafkaBrokerDown after 4 s; would fire: KafkaUnderReplicated after 5 min 2 s". */
export function describeAlerts(alerts: Alerts, { faults }: Pick<RunContext, 'faults'>): string {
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
