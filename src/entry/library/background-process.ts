/**
 * The process that operates a cluster of `up`. background.ts starts it with the options of the cluster, and
 * sends it requests.
 */

import { once } from 'node:events';
import { chmodSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { causes, UsageError } from '../../base/errors.ts';
import type { FaultKind } from '../../faults/index.ts';
import { type ClientFiles, writeClientFiles } from '../../kafka/access/client-files.ts';
import { fetchClusterState } from '../../kafka/requests/partitions.ts';
import { fetchMinIsr } from '../../kafka/requests/topic-limits.ts';
import type { Cluster } from '../../model/cluster/cluster.ts';
import { getTopic } from '../../model/cluster/partitions.ts';
import { findNodes, type Node } from '../../model/cluster/topology.ts';
import { type FaultScene, healAll, type InjectedFault } from '../../session/library/inject.ts';
import type { FaultArguments } from '../../session/library/target.ts';
import { loadExtensions } from '../extensions.ts';
import {
  type BootMessage,
  type ClusterStatus,
  type Failure,
  type FaultStatus,
  type Requests,
  socketPath,
} from './background.ts';
import { type ChaosCluster, operateCluster } from './cluster.ts';
import { assessHealth, type Health } from './health.ts';
import { requireQuorumToStart, selectFaults } from './select-faults.ts';
import { provideCluster } from './start-cluster.ts';
import { askBroker, surveyNodes } from './survey-nodes.ts';

type Handlers = {
  [Command in keyof Requests]: (body: Requests[Command]['arguments']) => Promise<Requests[Command]['result']>;
};

const options = JSON.parse(process.argv[2]!);
const tell = (message: BootMessage) => process.connected && process.send!(message);

const interruption = new AbortController();
const interrupt = () => interruption.abort(new Error('interrupted'));
process.once('SIGTERM', interrupt);
// The program that waits for the cluster was killed.
process.once('disconnect', interrupt);

try {
  await loadExtensions();
  const { cluster: booted, seed } = await provideCluster({
    ...options,
    keep: true,
    signal: interruption.signal,
    say: (line: string) => tell({ say: line }),
  });
  const active: FaultScene['active'] = new Map();
  const cluster = operateCluster(booted, { seed, active });
  const files = writeClientFiles(cluster.access, cluster.id);
  process.off('disconnect', interrupt).off('SIGTERM', interrupt);
  try {
    await serve(cluster, files, { cluster: booted, active });
  } catch (error) {
    // The first error says more.
    await Promise.allSettled([cluster[Symbol.asyncDispose]()]);
    throw error;
  }
  tell({ ready: statusOf(cluster, files) });
} catch (error) {
  tell(failureOf(error));
  process.exitCode = 1;
  if (process.connected) process.disconnect?.();
}

async function serve(
  cluster: ChaosCluster,
  files: ClientFiles,
  { cluster: booted, active }: Pick<FaultScene, 'cluster' | 'active'>,
): Promise<void> {
  const path = socketPath(cluster.id);
  let latest: Promise<unknown> = Promise.resolve();
  /** One after the other, so that `heal` sees a fault whose `inject` was interrupted. */
  const inTurn = <Result>(work: () => Promise<Result>): Promise<Result> => {
    const result = latest.then(work);
    latest = result.catch(() => {});
    return result;
  };
  const { checkHealth, rememberMinIsr } = trackHealth(booted);
  const handlers: Handlers = {
    status: async () => ({ ...statusOf(cluster, files), health: await checkHealth() }),
    inject: ({ fault, target, with: parameters }) =>
      inTurn(async () => {
        // The fault may take ZooKeeper away.
        if (cluster.mode === 'zk' && active.size === 0) await rememberMinIsr();
        const args = [target, parameters] as unknown as FaultArguments<FaultKind>;
        return describeFault(await cluster.inject(fault, ...args));
      }),
    heal: ({ fault }) =>
      inTurn(async () => {
        const healed = selectFaults(cluster.faults(), fault, cluster.nodes);
        if (fault !== undefined && cluster.nodes.includes(fault))
          requireQuorumToStart(fault, healed, await checkHealth(), booted.topology);
        if (fault === undefined) await cluster.heal();
        else await healAll(new Map([...active].filter(([each]) => healed.includes(each))));
        // What is healed already returns the same proof.
        return await Promise.all(
          healed.map(async (each) => ({ ...describeFault(each), evidence: await each.heal() })),
        );
      }),
    async end() {
      setImmediate(() => {
        rmSync(path, { force: true });
        files[Symbol.dispose]();
        process.exit(0);
      });
      return null;
    },
  };
  const server = createServer(async (request, response) => {
    try {
      const handler = handlers[request.url!.slice(1) as keyof Requests] as (
        body: unknown,
      ) => Promise<unknown>;
      const result = await handler(await json(request));
      response.end(JSON.stringify(result));
    } catch (error) {
      response.writeHead(400).end(JSON.stringify(failureOf(error)));
    }
  });
  // A fault may take minutes to heal.
  server.requestTimeout = 0;
  server.listen(path);
  await once(server, 'listening');
  chmodSync(path, 0o600);
}

function statusOf({ id, faults, ...cluster }: ChaosCluster, { properties }: ClientFiles): ClusterStatus {
  const { mode, kafkaVersion, bootstrapServers, toxiproxy, nodes } = cluster;
  return {
    cluster: id,
    mode,
    kafkaVersion,
    bootstrapServers,
    toxiproxy,
    nodes,
    clientProperties: properties,
    faults: faults().map(describeFault),
  };
}

function describeFault({ fault, nodes, links, evidence }: InjectedFault): FaultStatus {
  return { fault, nodes, links, evidence };
}

function failureOf(error: unknown): Failure {
  const [cause] = causes(error);
  return { error: cause.message, isUsageError: cause instanceof UsageError };
}

/**
 * The health of a cluster of `up`. A broker reads the configuration of a topic from ZooKeeper. Without
 * ZooKeeper, that request would block one of its request handler threads until the fault is healed. So
 * min.insync.replicas is read only when that is safe, and is remembered.
 */
const configTimeoutMs = 2_000;

interface HealthTracker {
  checkHealth(): Promise<Health>;
  /** Call it only while the brokers can reach ZooKeeper. */
  rememberMinIsr(): Promise<void>;
}

function trackHealth(cluster: Cluster): HealthTracker {
  const { topology } = cluster;
  const brokers = findNodes(topology, 'broker');
  let minIsr = new Map<string, number>();
  const readMinIsr = async (broker: Node) => {
    const read = await askBroker(
      cluster,
      broker,
      AbortSignal.timeout(configTimeoutMs),
      async (connections) => {
        const { partitions } = await connections.sendToAny(fetchClusterState);
        return await fetchMinIsr({ connections }, [...new Set(partitions.keys().map(getTopic))]);
      },
    );
    minIsr = read ?? minIsr;
  };
  return {
    rememberMinIsr: () => readMinIsr(brokers[0]!),
    async checkHealth() {
      const survey = await surveyNodes(cluster);
      const { nodes, quorum } = assessHealth(survey, minIsr, cluster);
      const broker = brokers.find(({ name }) => nodes[name] === 'answers');
      if (broker !== undefined && (topology.mode !== 'zk' || quorum.leader !== null))
        await readMinIsr(broker);
      return assessHealth(survey, minIsr, cluster);
    },
  };
}
