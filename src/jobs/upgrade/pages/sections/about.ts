/** How the upgrade was rehearsed, so that an approver can tell whether the page is about the right files. */

import { formatCommand } from '../../../../base/format-command.ts';
import { formatRate } from '../../../../base/text/bytes.ts';
import {
  formatCount,
  formatLongDuration,
  formatUtc,
  joinWithAnd,
  pluralize,
} from '../../../../base/text/words.ts';
import type { Run } from '../../../../judge/formats/run-json.ts';
import type { Rehearsal } from '../../checks/rehearsal.ts';
import type { InputFile } from '../../model/upgrade-json.ts';
import type { Section } from '../section.ts';

export function writeAbout({ request: { invocation }, report, command }: Rehearsal): Section[] {
  const version = invocation?.version ?? report?.run.harness.version;
  if (version === undefined) return [];
  const startedAt = report?.run.startedAt ?? invocation!.startedAt;
  const rows = [
    [
      'Run',
      `${formatUtc(startedAt)}, with kafka-chaos ${version}${report ? ` and seed ${report.run.seed}` : ''}`,
    ],
    ['Command', command === undefined ? 'not recorded' : `kafka-chaos ${command}`],
    ...(invocation?.inputs ?? []).map((input) => [input.option, describeInput(input)]),
  ];
  const notes = report === null ? [] : [describeRun(report.run)];
  return [{ title: 'About this rehearsal', heads: ['', ''], rows, notes }];
}

/** In the form in which sha256sum prints it. */
function describeInput({ path, sha256, secretLines }: InputFile): string {
  if (sha256 === undefined) return `${path} was not a regular file, so it has no checksum`;
  if (secretLines === undefined) return `SHA-256 ${sha256} ${path}`;
  const filter = formatCommand(['sed', secretLines.map((line) => `${line}d`).join(';'), path]);
  return `SHA-256 ${sha256} without the lines that may have secrets: ${filter} | sha256sum`;
}

function describeRun({ durationMs, cluster, workload, load }: Run): string {
  const byRoles = Map.groupBy(cluster.nodes, ({ roles }) => (roles.length > 1 ? 'combined node' : roles[0]!));
  const nodes = [...byRoles].map(([roles, { length }]) =>
    pluralize(length, roles === 'zookeeper' ? 'ZooKeeper node' : roles),
  );
  const perSecond = Math.round((1_000 / workload.intervalMs) * workload.partitions);
  const besides = load === null ? '' : `, beside a load of ${formatRate(load.requested.bytesPerSecond)}`;
  return `This was one rehearsal of ${formatLongDuration(durationMs)} on one machine, with ${joinWithAnd(nodes)} in containers. The test client wrote ${formatCount(perSecond)} records per second to ${pluralize(workload.partitions, 'partition')}${besides}. With your disks, networks and clients, outages may be longer. "Check in production" lists what a test cluster cannot show.`;
}
