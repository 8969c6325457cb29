/**
 * Migrates a cluster from ZooKeeper to KRaft, in the phases of Kafka's documentation. A phase is complete
 * when a controller logs it and a metric confirms it: either alone may stem from an earlier attempt.
 */

import { type Coordination, type MigrationPhase, migrationGates } from '../../../model/cluster/migration.ts';
import { waitUntilServing } from '../../../model/cluster/node-start.ts';
import { findNodes, type Node } from '../../../model/cluster/topology.ts';
import {
  findMissingBrokers,
  findRefusedNode,
  verifyDualWrite,
  type WaitOptions,
  waitForLogLine,
  waitForMetric,
} from './migration-progress.ts';
import { restartOneByOne } from './rolling-restart.ts';
import type { UpgradeContext } from './upgrade-context.ts';

export interface MigrationPhaseOptions {
  /** The version of the new controllers, if the cluster booted with another one. */
  kafka?: string | undefined;
  /** Nodes that the phase does not restart, to test what happens when an operator misses one. */
  skippedNodes?: readonly string[] | undefined;
  /** How long each sign of completion may take after the restarts, in ms. */
  withinMs?: number | undefined;
  /** Is awaited at the start of the phase: before any restart, but after the controllers have started. */
  onStart?: () => Promise<void>;
}

/** Restarts all nodes with the role; `result` says what they are after it. */
type Restart = (role: 'broker' | 'controller', by: Coordination, result: string) => Promise<void>;

/** @throws EnvironmentError if the phase does not complete; the cluster stays as it is then */
export async function runMigrationPhase(
  context: UpgradeContext,
  phase: MigrationPhase,
  { kafka, skippedNodes = [], withinMs = 60_000, onStart }: MigrationPhaseOptions = {},
): Promise<void> {
  const { cluster, recordAction } = context;
  const restart: Restart = async (role, coordinatedBy, result) => {
    const nodes = findNodes(cluster.topology, role).filter(({ name }) => !skippedNodes.includes(name));
    const afterEach = async (node: Node): Promise<void> => {
      // With the last broker in migration mode, the controller role begins to pass from ZooKeeper to KRaft.
      const isPassing =
        coordinatedBy === 'both' && nodes.every((each) => cluster.coordinatedBy(each) === 'both');
      if (!isPassing) await context.exercise(`after the restart of ${node.name} in the phase ${phase}`);
    };
    await restartOneByOne(
      context,
      nodes,
      { coordinatedBy },
      { what: 'migrate', phase, result },
      { afterEach, isRepeatable: true },
    );
  };
  if (phase === 'controllers') await startControllers(context, kafka);
  await onStart?.();
  const evidence = await phases[phase](context, { withinMs }, restart);
  recordAction({ what: 'migrate', phase, detail: evidence.join('; ') });
}

/** Each phase returns the evidence that it is complete. */
const phases: Record<
  MigrationPhase,
  (context: UpgradeContext, limit: { withinMs: number }, restart: Restart) => Promise<string[]>
> = {
  controllers: async (context, limit) => [
    await waitForLogLine(context, /Controller Quorum is ready for Zk to KRaft migration/i, {
      ...limit,
      findCause: () => findRefusedNode(context),
    }),
    await waitForGate(context, 'controllers', limit),
  ],

  async 'migration-mode'(context, limit, restart) {
    await restart('broker', 'both', 'is running in migration mode');
    const options = { ...limit, findCause: () => findMissingBrokers(context) };
    return [
      await waitForLogLine(context, /Zk brokers are registered and ready for migration/i, options),
      await waitForGate(context, 'migration-mode', options),
    ];
  },

  async copied(context, limit) {
    const options = { ...limit, findCause: () => findMissingBrokers(context) };
    return [
      await waitForLogLine(context, /Completed migration of metadata from ZooKeeper to KRaft/i, options),
      await waitForGate(context, 'copied', limit),
    ];
  },

  'dual-write': async (context, limit) => [
    await waitForLogLine(context, /transitioning from \w+ to DUAL_WRITE state/, limit),
    await verifyDualWrite(context, limit.withinMs),
  ],

  async 'kraft-brokers'(context, limit, restart) {
    await restart('broker', 'quorum', 'is running in KRaft mode');
    const started = findNodes(context.cluster.topology, 'broker').map((node) =>
      waitForLogLine(context, /started \(kafka\.server\.KafkaRaftServer\)/, { ...limit, nodes: [node] }),
    );
    return [...(await Promise.all(started)), await waitForGate(context, 'kraft-brokers', limit)];
  },

  async finalized(context, limit, restart) {
    await restart('controller', 'quorum', 'is running without ZooKeeper');
    const evidence = [
      await waitForLogLine(context, /Completing the ZK migration/, limit),
      await waitForGate(context, 'finalized', limit),
    ];
    const { cluster } = context;
    for (const node of findNodes(cluster.topology, 'zookeeper')) await cluster.replacement.end(node);
    return [...evidence, 'ZooKeeper is shut down'];
  },
};

function waitForGate(
  context: UpgradeContext,
  phase: keyof typeof migrationGates,
  options: WaitOptions,
): Promise<string> {
  const { metric, value } = migrationGates[phase];
  const brokers = findNodes(context.cluster.topology, 'broker').length;
  return waitForMetric(context, metric, value === 'the number of brokers' ? brokers : value, options);
}

/**
 * Starts all controllers at once: no broker depends on them yet. They join the existing cluster by its id.
 */
async function startControllers(
  { cluster, admin, pauseWork, signal }: UpgradeContext,
  kafkaVersion?: string,
): Promise<void> {
  using _ = pauseWork();
  const controllers = findNodes(cluster.topology, 'controller');
  const clusterId = await admin.clusterId();
  for (const node of controllers)
    await cluster.replacement.start(node, clusterId, kafkaVersion ? { kafkaVersion } : {});
  await Promise.all(
    controllers.map((node) => waitUntilServing(node, (end) => cluster.logs.follow(node, end), { signal })),
  );
}
