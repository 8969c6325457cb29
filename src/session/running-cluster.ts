import { createInterface } from 'node:readline/promises';
import { UsageError } from '../base/errors.ts';
import type { Say } from '../base/say.ts';
import { wrapText } from '../base/text/words.ts';
import { type ClusterFile, readClusterFile } from '../drivers/attached/cluster-file.ts';
import type { Cluster } from '../model/cluster/cluster.ts';
import type { Sizes } from '../model/cluster/mode.ts';
import { findNodes, type Topology } from '../model/cluster/topology.ts';
import type { WantedCluster } from '../model/cluster/wanted-cluster.ts';
import type { Experiment } from '../runner/experiment/experiment.ts';
import { explainFewBrokers, explainUnfit } from '../runner/experiment/fits.ts';
import { describeUse } from '../runner/fault-use.ts';
import { listFaultNeeds, listFaults, needsProxies } from '../runner/method.ts';
import { listDeclarations } from '../runner/participants/index.ts';
import { readClusterFlags } from './options/cluster.ts';
import { nameOnCommandLine } from './options/option.ts';
import type { ClusterFlags } from './options/shared-options.ts';

const ofBootedClusters = [
  'mode',
  'kafka',
  'image',
  'brokers',
  'controllers',
  'zookeepers',
  'zones',
  'brokerConfig',
  'topics',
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
    throw new UsageError(
      `${nameOnCommandLine(option)} does not apply to the existing cluster that ${path} describes; remove the option`,
    );
  }
  const file = readClusterFile(path);
  // Only a command with --cluster waits for the code of attached clusters.
  const { previewCluster } = await import('../drivers/attached/attached-cluster.ts');
  const running = await previewCluster(file);
  const { topology, kafkaVersion } = running;
  const wanted = readClusterFlags(flags, [topology.mode]);
  const ofNodes = (['broker', 'controller', 'zookeeper', 'cluster'] as const).find(
    (role) => wanted.settings[role],
  );
  if (ofNodes !== undefined) {
    throw new UsageError(
      `--set ${ofNodes}:…: kafka-chaos does not change the configuration of an existing cluster`,
    );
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
  if (fewBrokers !== undefined)
    throw new UsageError(`no experiment of the suite ${suite} can run on this cluster: ${fewBrokers}`);
  for (const [reason, all] of Map.groupBy(unfit, ([, reason]) => reason)) {
    const names = all.map(([{ name }]) => name).join(', ');
    say(wrapText(`left out, because ${reason}: ${names}`, 80).join('\n'));
  }
  if (isNoneFit)
    throw new UsageError(
      `no experiment of the suite ${suite} can run on this cluster, for the reasons above`,
    );
  return experiments.filter((each) => reasons.get(each) === undefined);
}

/**
 * Says what will be broken, and waits for a yes.
 * @throws UsageError without a yes, or without a terminal to ask at
 */
export async function requireConsent(
  experiments: readonly Experiment[],
  { topology, access, listSideEffects }: Cluster,
  { yes = false, say }: { yes?: boolean | undefined; say: Say },
): Promise<void> {
  const uses = experiments.flatMap(({ method }) => listFaults(method));
  const breaks = new Set(uses.map((use) => describeUse(use, topology)));
  say(`These faults will be injected into the cluster at ${access.bootstrapServers.join(', ')}:`);
  for (const each of breaks) say(wrapText(`- ${each}`, 80).join('\n  '));
  if (experiments.some(({ method }) => needsProxies(method)))
    say('- all connections to the nodes are reset at the start and at the end of each run');
  const needs = experiments.flatMap(({ method }) => listFaultNeeds(method));
  for (const each of listSideEffects?.(needs) ?? []) say(wrapText(`- ${each}`, 80).join('\n  '));
  const loads = new Set(
    experiments.flatMap(listDeclarations).flatMap((each) => (each.busy ? each.describe() : [])),
  );
  if (loads.size > 0) say('Each run will also do this, and delete the topic afterwards:');
  for (const each of loads) say(wrapText(`- ${each}`, 80).join('\n  '));
  if (yes) return;
  if (!process.stdin.isTTY)
    throw new UsageError('cannot ask for confirmation without a terminal; add --yes to confirm');
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const answer = await terminal.question('Continue? [y/N] ').finally(() => terminal.close());
  if (!/^y(es)?$/i.test(answer.trim())) throw new UsageError('cancelled; no fault was injected');
}
