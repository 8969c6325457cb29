/** `run --cluster FILE`: experiments on a cluster that runs already, and the consent to break it. */
import { createInterface } from 'node:readline/promises';
import { previewCluster } from '../attached/attached-cluster.ts';
import { type ClusterFile, readClusterFile } from '../attached/cluster-file.ts';
import { UsageError } from '../base/errors.ts';
import type { Say } from '../base/say.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Sizes } from '../cluster/mode.ts';
import { findNodes, type Topology } from '../cluster/topology.ts';
import type { WantedCluster } from '../cluster/wanted-cluster.ts';
import { readClusterFlags } from '../request/cluster.ts';
import type { ClusterFlags } from '../request/shared-options.ts';
import type { Experiment } from '../runner/experiment.ts';
import { describeUse } from '../runner/fault-use.ts';
import { explainFewBrokers, explainUnfit } from '../runner/fits.ts';
import { listFaults, needsProxies } from '../runner/method.ts';
import { wrapText } from '../text/words.ts';

const ofBootedClusters = [
  'mode',
  'kafka',
  'image',
  'brokers',
  'controllers',
  'zookeepers',
  'zones',
  'keep',
  'parallel',
  'clusters',
] as const;

/** With `file`, it runs already. */
export type ChosenCluster = WantedCluster & { file?: ClusterFile };

/** @throws UsageError for options of clusters that kafka-chaos boots, and if the file is no cluster */
export async function readRunningCluster(
  path: string,
  flags: ClusterFlags & Partial<Record<(typeof ofBootedClusters)[number], unknown>>,
): Promise<ChosenCluster> {
  const option = ofBootedClusters.find((name) => flags[name] !== undefined);
  if (option !== undefined) {
    throw new UsageError(`--${option}: the cluster of ${path} runs already; remove the option`);
  }
  const file = readClusterFile(path);
  const running = await previewCluster(file);
  const { topology, kafkaVersion } = running;
  const wanted = readClusterFlags(flags, [topology.mode]);
  const ofNodes = (['broker', 'controller', 'zookeeper', 'cluster'] as const).find(
    (role) => wanted.settings[role],
  );
  if (ofNodes !== undefined) {
    throw new UsageError(`--set ${ofNodes}:…: kafka-chaos does not configure a cluster that runs already`);
  }
  return { ...wanted, kafkaVersion, sizes: countNodes(topology), running, file };
}

function countNodes(topology: Topology): Partial<Sizes> {
  const sizes = {
    brokers: findNodes(topology, 'broker').length,
    controllers: findNodes(topology, 'controller').length,
    zookeepers: findNodes(topology, 'zookeeper').length,
  };
  return Object.fromEntries(Object.entries(sizes).filter(([, count]) => count > 0));
}

/**
 * Selects the experiments that can run on the cluster, and lists the others with their reasons.
 * @param suite undefined if the experiments were named
 * @throws UsageError if one that was named cannot run, or none of the suite
 */
export function selectFit(
  experiments: readonly Experiment[],
  cluster: Cluster,
  { suite, say }: { suite: string | undefined; say: Say },
): Experiment[] {
  const reasons = new Map(experiments.map((each) => [each, explainUnfit(each, cluster)]));
  const unfit = [...reasons].filter(([, reason]) => reason !== undefined);
  const [first] = unfit;
  if (first !== undefined && suite === undefined) {
    throw new UsageError(`${first[0].name} cannot run on this cluster: ${first[1]}`);
  }
  const isNoneFit = unfit.length === experiments.length;
  const fewBrokers = isNoneFit ? explainFewBrokers(experiments, cluster) : undefined;
  if (fewBrokers !== undefined) throw new UsageError(`no experiment of ${suite} runs here: ${fewBrokers}`);
  for (const [reason, all] of Map.groupBy(unfit, ([, reason]) => reason)) {
    const names = all.map(([{ name }]) => name).join(', ');
    say(wrapText(`left out, because ${reason}: ${names}`, 80).join('\n'));
  }
  if (isNoneFit) throw new UsageError(`no experiment of ${suite} runs here, for the reasons above`);
  return experiments.filter((each) => reasons.get(each) === undefined);
}

/**
 * Says what will be broken, and waits for a yes.
 * @throws UsageError without a yes, or without a terminal to ask at
 */
export async function requireConsent(
  experiments: readonly Experiment[],
  { topology, access }: Cluster,
  { yes = false, say }: { yes?: boolean | undefined; say: Say },
): Promise<void> {
  const uses = experiments.flatMap(({ method }) => listFaults(method));
  const breaks = new Set(uses.map((use) => describeUse(use, topology)));
  say(`This breaks the cluster at ${access.bootstrapServers.join(', ')}:`);
  for (const each of breaks) say(wrapText(`- ${each}`, 80).join('\n  '));
  if (experiments.some(({ method }) => needsProxies(method)))
    say('- all connections to the nodes are reset when a run begins, and when it ends');
  if (yes) return;
  if (!process.stdin.isTTY)
    throw new UsageError('add --yes to agree, because there is no terminal to ask at');
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await terminal.question('Go on? [y/N] ').finally(() => terminal.close());
  if (!/^y(es)?$/i.test(answer.trim())) throw new UsageError('nothing was broken');
}
