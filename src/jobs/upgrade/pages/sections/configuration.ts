/** With which settings the brokers were rehearsed. */

import type { Table } from '../../../../base/text/table.ts';
import { formatCount, formatKnown, joinWithAnd, pluralize } from '../../../../base/text/words.ts';
import { type ChangedSetting, compareBehaviour } from '../../checks/behaviour.ts';
import type { Rehearsal } from '../../checks/rehearsal.ts';
import type { ConfigurationSummary } from '../../model/upgrade-json.ts';

/** QuorumController has a periodic task for it, whereas the ZooKeeper controller reacts to the change. */
const aboutUncleanElections =
  'If you enable unclean.leader.election.enable during an outage, KRaft elects a leader only at its next check, by default within 5 minutes. To elect one at once, run kafka-leader-election.sh with --election-type unclean.';

export function writeConfiguration(rehearsal: Rehearsal): Table[] {
  const { from, to, mode, configuration } = rehearsal.request;
  if (configuration === undefined) return [];
  const { file, newDefaults } = configuration;
  const about = [
    ...describeBrokers(configuration),
    ...describeTopics(configuration),
    ...(mode === 'zk-to-kraft' ? [aboutUncleanElections] : []),
  ];
  const title = 'Broker configuration';
  const format = (value: string | null) => formatKnown(value, (text) => text || 'empty', 'none');
  const toRow = ({ key, before, after }: ChangedSetting): string[] => [key, format(before), format(after)];
  const { isRecorded, changed } = compareBehaviour(rehearsal);
  if (isRecorded) {
    const unrecorded = newDefaults
      .map(({ key }) => key)
      .filter((key) => changed.every((each) => each.key !== key));
    const notes = [
      changed.length === 0
        ? 'The nodes reported the same values before and after the rehearsal.'
        : 'The nodes reported different values for these settings before and after the rehearsal.',
      'Addresses, paths, security settings, and settings that only one of the versions has were not compared.',
      ...(unrecorded.length === 0
        ? []
        : [`The documentation of Kafka ${to} also has a new default for ${unrecorded.join(', ')}.`]),
    ];
    const heads = ['setting', 'before', 'afterwards'];
    return [{ title, heads, rows: changed.map(toRow), notes: [notes.join(' '), ...about] }];
  }
  const heads = ['setting', `default in Kafka ${from}`, `default in Kafka ${to}`];
  if (from === to) return [{ title, heads, rows: [], notes: about }];
  const rows = newDefaults.map(toRow);
  const change =
    rows.length === 0
      ? `Kafka ${to} does not change any default that the brokers use.`
      : file === null
        ? 'The defaults of these settings change. Check whether your configuration overrides them.'
        : 'The defaults of these settings change, and your configuration does not override them.';
  return [{ title, heads, rows, notes: [change, ...about] }];
}

function describeBrokers(configuration: ConfigurationSummary): string[] {
  const { file, kept, security, replaced, leftOut, copied = [] } = configuration;
  if (file === null)
    return ["The brokers used Kafka's default configuration. Your own settings were not rehearsed."];
  const ignored = `These settings were ignored: ${leftOut.join(', ')}. A setting is ignored if it needs a plug-in, login or feature that the test cluster lacks, refers to a host or file, is too large for the test cluster, or is unknown to Kafka.`;
  return [
    `The brokers used ${pluralize(kept, 'setting')} from ${file}.`,
    ...(security === undefined ? [] : [`Clients and brokers used ${security}, as in your configuration.`]),
    ...(copied.length === 0
      ? []
      : [`To resemble your cluster, the test cluster had ${joinWithAnd(copied)}.`]),
    ...(replaced.length === 0 ? [] : [`The test cluster used its own values for ${replaced.join(', ')}.`]),
    ...(leftOut.length === 0 ? [] : [ignored]),
  ];
}

function describeTopics({ topics }: ConfigurationSummary): string[] {
  if (topics === undefined) return [];
  const without = topics.leftOut.length === 0 ? '' : ` It left out ${topics.leftOut.join(', ')}.`;
  return [`The test cluster had ${formatCount(topics.count)} of your topics.${without}`];
}
