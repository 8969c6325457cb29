/** How the upgrade was rehearsed, so that an approver can tell whether the page is about the right files. */

import { type Content, section, tableSection } from '../../../base/document/blocks.ts';
import { formatCommand } from '../../../base/format-command.ts';
import { formatRate } from '../../../base/text/bytes.ts';
import {
  formatCount,
  formatKnown,
  formatLongDuration,
  formatUtc,
  joinWithAnd,
  pluralize,
} from '../../../base/text/words.ts';
import { askFeatures } from '../../../judge/extensions/installed.ts';
import type { Run } from '../../../judge/formats/run-json.ts';
import { type ChangedSetting, compareBehaviour } from '../checks/behaviour.ts';
import type { Rehearsal } from '../checks/rehearsal.ts';
import type { ConfigurationSummary, InputFile } from '../model/upgrade-json.ts';

export function writeAbout({ request: { invocation }, report, command }: Rehearsal): Content {
  const version = invocation?.version ?? report?.run.harness.version;
  if (version === undefined) return undefined;
  const startedAt = report?.run.startedAt ?? invocation!.startedAt;
  const rows = [
    [
      'Run',
      `${formatUtc(startedAt)}, with kafka-chaos ${version}${report ? ` and seed ${report.run.seed}` : ''}`,
    ],
    ['Command', command === undefined ? 'not recorded' : `kafka-chaos ${command}`],
    ...(invocation?.inputs ?? []).map((input) => [input.option, describeInput(input)]),
  ];
  return tableSection(
    { title: 'About this rehearsal', heads: ['', ''], rows },
    report && describeRun(report.run),
  );
}

/** In the form in which sha256sum prints it. */
function describeInput({ path, sha256, secretLines }: InputFile): string {
  if (sha256 === undefined) return `${path} was not a regular file, so it has no checksum`;
  if (secretLines === undefined) return `SHA-256 ${sha256} ${path}`;
  const filter = formatCommand(['sed', secretLines.map((line) => `${line}d`).join(';'), path]);
  return `SHA-256 ${sha256} without the lines that may have secrets: ${filter} | sha256sum`;
}

function describeRun(run: Run): string {
  const { durationMs, cluster, workload } = run;
  const byRoles = Map.groupBy(cluster.nodes, ({ roles }) => (roles.length > 1 ? 'combined node' : roles[0]!));
  const nodes = [...byRoles].map(([roles, { length }]) =>
    pluralize(length, roles === 'zookeeper' ? 'ZooKeeper node' : roles),
  );
  const perSecond = Math.round((1_000 / workload.intervalMs) * workload.partitions);
  const [load] = askFeatures(run, ({ strain }, result) => strain?.(result).bytesPerSecond);
  const besides = load === undefined ? '' : `, beside a load of ${formatRate(load)}`;
  return `This was one rehearsal of ${formatLongDuration(durationMs)} on one machine, with ${joinWithAnd(nodes)} in containers. The test client wrote ${formatCount(perSecond)} records per second to ${pluralize(workload.partitions, 'partition')}${besides}. With your disks, networks and clients, outages may be longer. "Check in production" lists what a test cluster cannot show.`;
}

/** QuorumController has a periodic task for it, whereas the ZooKeeper controller reacts to the change. */
const aboutUncleanElections =
  'If you enable unclean.leader.election.enable during an outage, KRaft elects a leader only at its next check, by default within 5 minutes. To elect one at once, run kafka-leader-election.sh with --election-type unclean.';

export function writeConfiguration(rehearsal: Rehearsal): Content {
  const { from, to, mode, configuration } = rehearsal.request;
  if (configuration === undefined) return undefined;
  const { file, newDefaults } = configuration;
  const about = [
    describeBrokers(configuration),
    describeTopics(configuration, rehearsal.report?.run),
    mode === 'zk-to-kraft' && aboutUncleanElections,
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
    return tableSection({ title, heads, rows: changed.map(toRow) }, notes.join(' '), about);
  }
  const heads = ['setting', `default in Kafka ${from}`, `default in Kafka ${to}`];
  if (from === to) return section(title, about);
  const rows = newDefaults.map(toRow);
  const change =
    rows.length === 0
      ? `Kafka ${to} does not change any default that the brokers use.`
      : file === null
        ? 'The defaults of these settings change. Check whether your configuration overrides them.'
        : 'The defaults of these settings change, and your configuration does not override them.';
  return tableSection({ title, heads, rows }, change, about);
}

function describeBrokers(configuration: ConfigurationSummary): Content {
  const { file, kept, security, replaced, leftOut, copied = [] } = configuration;
  if (file === null)
    return [
      "The brokers used Kafka's default configuration, except for any --set. Your own settings were not rehearsed.",
    ];
  const ignored = `These settings were ignored: ${leftOut.join(', ')}. A setting is ignored if it needs a plug-in, login or feature that the test cluster lacks, refers to a host or file, is too large for the test cluster, or is unknown to Kafka.`;
  return [
    `The brokers used ${pluralize(kept, 'setting')} from ${file}.`,
    security && `Clients and brokers used ${security}, as in your configuration.`,
    copied.length > 0 && `To resemble your cluster, the test cluster had ${joinWithAnd(copied)}.`,
    replaced.length > 0 && `The test cluster used its own values for ${replaced.join(', ')}.`,
    leftOut.length > 0 && ignored,
  ];
}

function describeTopics({ topics }: ConfigurationSummary, run: Run | undefined): string[] {
  if (topics === undefined) return [];
  const without = topics.leftOut.length === 0 ? '' : ` It left out ${topics.leftOut.join(', ')}.`;
  const created = run?.setup?.topics.length || topics.count;
  const count = created < topics.count ? `${formatCount(topics.count)} ` : '';
  return [`The test cluster had ${formatCount(created)} of your ${count}topics.${without}`];
}
