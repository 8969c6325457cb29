/** A running cluster for the tests of other programs, which break it and remove it by a few calls. */

import { EnvironmentError } from '../base/errors.ts';
import { waitUntil } from '../base/promises.ts';
import type { Access } from '../cluster/access.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { Mode } from '../cluster/mode.ts';
import { findNodes } from '../cluster/topology.ts';
import type { FaultKind } from '../faults/index.ts';
import { openAdmin } from '../kafka/admin.ts';
import { readAll } from '../kafka/final-reader.ts';
import { decodeText } from '../kafka/partition-reader.ts';
import { createRandom } from '../runner/random.ts';
import { startProgram } from '../workloads/program.ts';
import { type FaultScene, healAll, type InjectedFault, injectFault } from './inject.ts';
import {
  type FaultAwarePipeline,
  type PipelineTest,
  type PipelineTestOptions,
  startPipelineTest,
} from './pipeline.ts';
import type { FaultArguments } from './target.ts';
import { type FaultAwareWatch, startWatch, type Watch, type WatchOptions } from './watch.ts';

export interface TopicOptions {
  /** Default: 3. */
  partitions?: number;
  /** Default: 3, or the number of brokers if there are fewer. */
  replicationFactor?: number;
  config?: Record<string, string>;
}

export interface TopicRecord {
  partition: number;
  offset: number;
  key: string;
  value: string;
}

/** `await using` removes the cluster at the end of the block. An attached one stays, healed and without the topics of kafka-chaos. */
export interface ChaosCluster extends AsyncDisposable {
  /** The names of its containers begin with `kafka-chaos-` and this id. */
  id: string;
  mode: Mode;
  kafkaVersion: string;
  /** `127.0.0.1:port` of each broker, for clients on this machine. */
  bootstrapServers: string[];
  /** The same addresses, with certificates and a login if the cluster needs them. */
  access: Access;
  /** How clients in a zone get in, by zone; empty without `zones`. */
  zones: Record<string, Access>;
  /** The address of Toxiproxy's API, through which all links go; empty for an attached cluster. */
  toxiproxy: string;
  /** The names of the nodes, such as `broker-1`. */
  nodes: string[];
  /** Creates a topic unless it exists. Without an active fault, it returns when every replica of the cluster is in sync. */
  createTopic(name: string, options?: TopicOptions): Promise<void>;
  /**
   * Injects a fault, and returns when its effect is proved.
   * @param kind as `kafka-chaos list faults` shows them
   * @throws Error if the target does not exist, or the fault has no effect
   */
  inject<Kind extends FaultKind>(kind: Kind, ...fault: FaultArguments<Kind>): Promise<InjectedFault>;
  /** The faults that are not healed yet, the oldest first. */
  faults(): InjectedFault[];
  /** Heals all faults. */
  heal(): Promise<void>;
  /** Calls a function again and again, and measures how long it was unavailable. */
  watch(name: string, call: (signal: AbortSignal) => unknown, options?: WatchOptions): Watch;
  /**
   * Starts a program with the addresses of the brokers in `KAFKA_BOOTSTRAP_SERVERS` and the login in similar variables, and returns when it serves. If it ends, it is
   * started again. `await using` ends it at the end of the block; otherwise it ends with the vitest test, or with the cluster.
   * @param command for the shell, such as `node service.js`
   * @param health an address that answers with a success status while users are served
   * @param logFile gets its output
   * @throws Error with its last output if it does not serve within a minute
   */
  startProgram(command: string, health: string, logFile?: string): Promise<AsyncDisposable>;
  /**
   * Writes numbered records to the input of an application, and follows its output. Returns when they come out.
   * @throws Error with its last output if nothing comes out
   */
  pipeline(options: PipelineTestOptions): Promise<PipelineTest>;
  /** Reads all committed records of a topic, by partition and offset. */
  records(topic: string): Promise<TopicRecord[]>;
  /** Stops the watches and pipelines, heals all faults, and waits until every replica is in sync. Topics stay. */
  reset(): Promise<void>;
}

const healthyWithinMs = 120_000;

/** The operations on a cluster that runs. */
export function operateCluster(cluster: Cluster, { seed }: { seed: number }): ChaosCluster {
  const { topology } = cluster;
  const brokers = findNodes(topology, 'broker').length;
  const admin = openAdmin(cluster.access, 'kafka-chaos');
  const end = new AbortController();
  const active: FaultScene['active'] = new Map();
  /** Injections that have not taken effect yet, such as that of a test that ended by its timeout. */
  const injecting = new Set<Promise<unknown>>();
  const watches = new Set<FaultAwareWatch>();
  const pipelines = new Set<FaultAwarePipeline>();
  const programs = new Set<{ stop(): Promise<void> }>();
  const scene = { cluster, admin, random: createRandom(seed), signal: end.signal, active };

  const untilInSync = async () => {
    let outOfSync: string[] = [];
    const isInSync = async () => {
      outOfSync = await admin.outOfSync(brokers).catch(() => ['no broker answers']);
      return outOfSync.length === 0;
    };
    if (await waitUntil(isInSync, { atMostMs: healthyWithinMs, signal: end.signal })) return;
    const examples = outOfSync.slice(0, 3).join(', ');
    throw new EnvironmentError(`replicas are not in sync after ${healthyWithinMs / 1000} s: ${examples}`);
  };
  const heal = async () => {
    await Promise.allSettled(injecting);
    const hadFaults = active.size > 0;
    await healAll(active);
    if (hadFaults) for (const pipeline of pipelines) pipeline.faultsEnd();
  };
  const stopWatches = async () => {
    await Promise.all([...watches].map((watch) => watch.stop()));
    watches.clear();
  };
  const stopPipelines = async () => {
    await Promise.all([...pipelines].map((pipeline) => pipeline[Symbol.asyncDispose]()));
    pipelines.clear();
  };
  const inject = async (where: FaultScene, kind: FaultKind, [target, parameters]: readonly unknown[]) => {
    for (const each of [...watches, ...pipelines]) each.faultBegins();
    const injection = injectFault(where, kind, target, parameters);
    injecting.add(injection);
    try {
      return await injection;
    } finally {
      injecting.delete(injection);
    }
  };

  return {
    id: cluster.id,
    mode: topology.mode,
    kafkaVersion: cluster.kafkaVersion,
    bootstrapServers: [...cluster.clientAccess.bootstrapServers],
    access: cluster.clientAccess,
    zones: Object.fromEntries(cluster.zones ?? []),
    toxiproxy: cluster.toxics?.address ?? '',
    nodes: topology.nodes.map(({ name }) => name),
    async createTopic(name, { partitions = 3, replicationFactor = Math.min(3, brokers), config = {} } = {}) {
      const { partitions: existing } = await admin.topicState(name);
      if (existing.length === 0) await admin.createTopic({ name, partitions, replicationFactor, config });
      // During a fault, replicas can be out of sync for as long as it lasts.
      if (active.size === 0) await untilInSync();
    },
    inject: (kind, ...fault) => inject(scene, kind, fault),
    faults: () => [...active.keys()],
    heal,
    watch(name, call, options) {
      const watch = startWatch(name, call, options);
      watches.add(watch);
      return watch;
    },
    async startProgram(command, health, logFile) {
      const program = await startProgram({
        command,
        health,
        logFile,
        access: cluster.clientAccess,
        signal: end.signal,
      });
      programs.add(program);
      return {
        async [Symbol.asyncDispose]() {
          if (programs.delete(program)) await program.stop();
        },
      };
    },
    async pipeline(options) {
      const replicationFactor = Math.min(3, brokers);
      const pipeline = await startPipelineTest(
        { ...scene, shape: { partitions: 3, replicationFactor, config: {} } },
        options,
        inject,
      );
      pipelines.add(pipeline);
      return pipeline;
    },
    async records(topic) {
      const records: TopicRecord[] = [];
      const partitions = await readAll(
        admin,
        topic,
        ({ partition, offset, key = '', value }) => records.push({ partition, offset, key, value }),
        'read_committed',
        { decode: decodeText },
      );
      const unread = partitions.find(({ stopped }) => stopped !== null);
      if (unread === undefined)
        return records.sort((a, b) => a.partition - b.partition || a.offset - b.offset);
      throw new EnvironmentError(
        `partition ${unread.partition} of ${topic} cannot be read ${unread.stopped}`,
      );
    },
    async reset() {
      await stopWatches();
      await stopPipelines();
      await heal();
      await untilInSync();
    },
    async [Symbol.asyncDispose]() {
      end.abort();
      await stopWatches();
      await stopPipelines();
      await Promise.all([...programs].map((program) => program.stop()));
      // Some faults change links until they are undone. The nodes need not recover.
      await Promise.allSettled([...active.values()].map((damage) => damage.undo()));
      await admin.close();
      await cluster.release();
    },
  };
}
