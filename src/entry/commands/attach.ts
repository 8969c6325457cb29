/** `attach`: describes a cluster that runs already in a file, with which `run` can break it. */

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { formatRows } from '../../base/document/terminal.ts';
import { exitStatus, UsageError } from '../../base/errors.ts';
import { docsPath } from '../../base/installation.ts';
import { programName } from '../../base/program-name.ts';
import { wrapText } from '../../base/text/words.ts';
import { describeRunningCluster } from '../../drivers/attached/attach.ts';
import { previewCluster } from '../../drivers/attached/attached-cluster.ts';
import { type ClusterFile, formatClusterFile, hasOwnNetwork } from '../../drivers/attached/cluster-file.ts';
import { UnreachableError } from '../../drivers/attached/kubernetes/strimzi/choose-listener.ts';
import type { Cluster } from '../../model/cluster/cluster.ts';
import { modeNames } from '../../model/cluster/mode.ts';
import { explainFewBrokers, explainUnfit } from '../../runner/experiment/fits.ts';
import { loadAllExperiments } from '../../runner/experiment/load.ts';
import { writeOutputFiles } from '../../session/options/arguments.ts';
import { jobsFolder, writeJobs } from './attach-jobs.ts';
import type { Command } from './definitions/index.ts';
import { formatPossibleFaults } from './list.ts';

const defaultFile = 'cluster.yaml';
const width = 80;

/** @returns the exit status: 2 if no node can be broken yet */
export const attach: Command<'attach'> = async (request, { say }) => {
  if (request.jobImage !== undefined) {
    process.stdout.write(await writeJobs(request, request.out ?? jobsFolder));
    return exitStatus.passed;
  }
  const { out = defaultFile } = request;
  if (existsSync(out)) {
    throw new UsageError(`${out} already exists; remove it, or choose another file with --out`);
  }
  const file = await describeRunningCluster(request, say).catch((error: Error) => {
    if (error instanceof UnreachableError) return error;
    throw error;
  });
  if (file instanceof UnreachableError) {
    say(wrapText(`${file.finding}, so kafka-chaos must run inside the cluster as a Job`, width).join('\n'));
    process.stdout.write(await writeJobs(request, join(dirname(out), jobsFolder)));
    return exitStatus.inconclusive;
  }
  writeOutputFiles([{ path: out, content: formatClusterFile(file, dirname(out)) }]);
  const unreachable = file.nodes.filter((node) => !hasOwnNetwork(node)).map(({ name }) => name);
  const cluster = await previewCluster(file);
  const next = unreachable.length === 0 ? [await recommendNext(cluster, out), ''] : [];
  process.stdout.write(
    [
      `Kafka ${file.kafka}, ${modeNames[file.mode]}`,
      ...describeStrimzi(file),
      '',
      formatRows(file.nodes.map(describeNode), width),
      '',
      formatPossibleFaults(cluster),
      '',
      ...next,
    ].join('\n'),
  );
  if (unreachable.length === 0) return exitStatus.passed;
  const nodes = unreachable.length === file.nodes.length ? 'any node' : unreachable.join(', ');

  say(
    wrapText(
      `kafka-chaos could not find a ${file.kubernetes ? 'pod' : 'container'} for ${nodes}. It wrote ${out}; add the commands that kill and start these nodes to that file (see ${docsPath('guides/attached-clusters.md')})`,
      width,
    ).join('\n'),
  );
  return exitStatus.inconclusive;
};

/**
 * Recommends the first experiment of the documentation, or the next best that can run there, or says why none
 * can.
 */
async function recommendNext(cluster: Cluster, out: string): Promise<string> {
  const all = await loadAllExperiments();
  const fitting = all.filter((each) => explainUnfit(each, cluster) === undefined);
  const chosen =
    fitting.find(({ name }) => name === 'kill-leader') ??
    fitting.find(({ suites }) => suites.includes('smoke')) ??
    fitting[0];
  if (chosen !== undefined) {
    return `Wrote ${out}. Review it, and then run an experiment on the cluster:\n  ${programName} run ${chosen.name} --cluster ${out}`;
  }
  const reason = explainFewBrokers(all, cluster) ?? 'see the reasons above';
  return wrapText(`Wrote ${out}, but no built-in experiment can run on this cluster: ${reason}`, width).join(
    '\n',
  );
}

function describeStrimzi({ kubernetes }: ClusterFile): string[] {
  if (kubernetes?.strimzi === undefined) return [];
  const { kafka, listener, user } = kubernetes.strimzi;
  return [`Strimzi cluster ${kafka}, listener ${listener}${user === undefined ? '' : `, user ${user}`}`];
}

const describeNode = ({
  name,
  address,
  container,
  pod,
  rack,
}: ClusterFile['nodes'][number]): [string, string] => [
  name,
  [address, container && `container ${container}`, pod && `pod ${pod.name}`, rack && `rack ${rack}`]
    .filter(Boolean)
    .join(', '),
];
