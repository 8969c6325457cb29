/** Boots a cluster for the tests of other programs. */
import { z } from 'zod';
import { waitUntil } from '../base/promises.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { defaultDiskBytes } from '../cluster/driver.ts';
import { mergeSizes } from '../cluster/mode.ts';
import { mergeSettings, replicateTopics, type Settings } from '../cluster/settings.ts';
import { createTopology } from '../cluster/topology.ts';
import { clusterOptions, wantCluster } from '../cluster/wanted-cluster.ts';
import { prepareEnvironment } from '../docker/environment.ts';
import { openAdmin } from '../kafka/admin.ts';
import { activeController } from '../kafka/administration.ts';
import { parseData } from '../text/parse-data.ts';
import { cleanAfterThisProcess } from './clean-after-this-process.ts';
import { type ChaosCluster, operateCluster } from './cluster.ts';

const values = z.record(z.string(), z.string()).optional();

const optionsSchema = z.strictObject({
  ...clusterOptions,
  /** Configuration by role, such as `{ controller: { 'broker.session.timeout.ms': '6000' } }`. */
  settings: z
    .strictObject({ broker: values, controller: values, zookeeper: values, cluster: values })
    .default({}),
  /** The size of each node's disk, which is in memory. Default: 512 MiB. A node with a full disk stops. */
  diskBytes: z.int().positive().default(defaultDiskBytes),
  /** Whether disks can be slow, for the fault `slow-disk`. The containers of the nodes may mount file systems then. */
  slowDisks: z.boolean().default(false),
  /** Seed of random choices, such as "one follower". */
  seed: z.int().nonnegative().default(1),
  /** Whether the cluster outlives this process. `kafka-chaos down` removes it then. */
  keep: z.boolean().default(false),
});

export type ClusterOptions = z.input<typeof optionsSchema> & {
  /** Gets progress that takes long, such as the building of an image. Default: standard error. */
  say?: (line: string) => void;
  /** Aborts the boot. */
  signal?: AbortSignal;
};

export const sayOnStandardError = (line: string) => process.stderr.write(`kafka-chaos: ${line}\n`);

/**
 * Boots a cluster, and returns when every node serves. If this process ends before the cluster is removed, such as after Ctrl-C in vitest,
 * another process removes it.
 * @throws UsageError for invalid options, such as a version without the mode
 * @throws EnvironmentError if there is no Docker engine, or a node does not start
 */
export async function startCluster({
  say = sayOnStandardError,
  signal = new AbortController().signal,
  ...rest
}: ClusterOptions = {}): Promise<ChaosCluster> {
  const options = parseData(optionsSchema, rest, 'startCluster', 'option');
  const { mode, brokers } = options;
  const wanted = wantCluster([mode], options, options.settings as Settings);
  const topology = createTopology(mode, mergeSizes(wanted.sizes));
  const driver = await prepareEnvironment(wanted, say, signal);
  const settings = mergeSettings({ broker: replicateTopics(brokers) }, wanted.settings);
  const { diskBytes, keep, seed } = options;
  const slowDisks = options.slowDisks ? topology.nodes.map(({ name }) => name) : [];
  const request = { topology, settings, diskBytes, slowDisks };
  const cleaning = keep ? undefined : cleanAfterThisProcess();
  const cluster = await driver.provide(request, { say, progress() {} }, signal);
  if (keep) await cluster.release({ keep });
  await waitForController(cluster);
  const release: Cluster['release'] = async (how) => {
    await cluster.release(how);
    cleaning?.[Symbol.dispose]();
  };
  return operateCluster({ ...cluster, release }, { seed });
}

const controllerWithinMs = 15_000;

/** ZooKeeper's brokers serve before one of them is the controller. Until then, some client libraries fail to create topics. */
async function waitForController({ access, topology }: Cluster): Promise<void> {
  await using admin = openAdmin(access, 'kafka-chaos');
  const hasController = async () => (await activeController(admin, topology.mode)) !== null;
  await waitUntil(hasController, { atMostMs: controllerWithinMs });
}
