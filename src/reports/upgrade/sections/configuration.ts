/** With which settings the brokers were rehearsed. */
import type { Table } from '../../../text/table.ts';
import { formatKnown, pluralize } from '../../../text/words.ts';
import type { ConfigurationSummary, UpgradeRequest } from '../../../upgrade/report/request.ts';

export function writeConfiguration({ from, to, configuration }: UpgradeRequest): Table[] {
  if (configuration === undefined) return [];
  const { file, newDefaults } = configuration;
  const about = [...describeBrokers(configuration), ...describeTopics(configuration)];
  const title = 'Broker configuration';
  const heads = ['setting', `default in Kafka ${from}`, `default in Kafka ${to}`];
  if (from === to) return [{ title, heads, rows: [], notes: about }];
  const format = (value: string | null) => formatKnown(value, (text) => text || 'empty', 'none');
  const rows = newDefaults.map(({ key, before, after }) => [key, format(before), format(after)]);
  const change =
    rows.length === 0
      ? `Kafka ${to} changes no default that the brokers use.`
      : file === null
        ? 'These defaults change. Check whether you set them.'
        : 'These defaults change, and your configuration does not set them.';
  return [{ title, heads, rows, notes: [change, ...about] }];
}

function describeBrokers(configuration: ConfigurationSummary): string[] {
  const { file, kept, security, replaced, leftOut, preparations = [] } = configuration;
  if (file === null)
    return ["The brokers had Kafka's default configuration. Your own settings were not rehearsed."];
  const ignored = `Ignored, because they are about plug-ins or logins that the test cluster does not have, name hosts or files, are too large for the test cluster, or are unknown to Kafka: ${leftOut.join(', ')}.`;
  return [
    ...preparations.map((phrase) => `Before the upgrade, ${phrase}.`),
    `The brokers had ${pluralize(kept, 'setting')} of ${file}.`,
    ...(security === undefined ? [] : [`Clients and brokers used ${security}, like yours.`]),
    ...(replaced.length === 0 ? [] : [`The test cluster has its own ${replaced.join(', ')}.`]),
    ...(leftOut.length === 0 ? [] : [ignored]),
  ];
}

function describeTopics({ topics }: ConfigurationSummary): string[] {
  if (topics === undefined) return [];
  const without = topics.leftOut.length === 0 ? '' : `, without ${topics.leftOut.join(', ')}`;
  return [`The cluster had ${pluralize(topics.count, 'topic')} of yours${without}.`];
}
