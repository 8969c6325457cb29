/**
 * A simulated cluster in memory. Faults and upgrades change its state, and their proofs read it. Tests can
 * make operations fail, and hide changes from the proofs. Time is that of vitest's fake timers.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { vi } from 'vitest';
import type { DnsDamage } from '../../src/model/cluster/abilities/network.ts';
import {
  type Coordination,
  getInitialCoordination,
  isInitialNode,
} from '../../src/model/cluster/migration.ts';
import { defaultSizes, type Mode } from '../../src/model/cluster/mode.ts';
import type { Repair } from '../../src/model/cluster/repairs.ts';
import {
  createTopology,
  findNode,
  findNodes,
  type Node,
  type Topology,
} from '../../src/model/cluster/topology.ts';
import { filesOf } from './simulated-files.ts';

export const topic = 'effects';
export const machineBytes = 8 * 1024 ** 3;
/** The memory use of each process. */
export const usedBytes = 512 * 1024 ** 2;

/** Simulated durations. */
const operationMs = 1;
const bootMs = 2_000;
const shutdownMs = 500;
const sessionMs = 6_000;
const copyMs = 300;
const retryMs = 300;

export interface NodeState {
  container: string;
  running: boolean;
  paused: boolean;
  pid: number;
  exitCode: number;
  oomKilled: boolean;
  startedAt: string;
  finishedAt: string;
  servesAt: number;
  connected: boolean;
  /** In µs per period. There is no limit if it is not positive. */
  cpuQuota: number;
  throttledPeriods: number;
  memoryBytes: number;
  diskFilled: boolean;
  diskDelays: (number | 'stall')[];
  /** The state of log-2. A broker uses a repaired directory only after a restart. */
  logDirectory: 'online' | 'failed' | 'repaired';
  /** By path in the data directory. The content is hexadecimal. */
  files: Record<string, string>;
  /** Whether an administrator unregistered the broker. A restart registers it again. */
  unregistered: boolean;
  /** What the broker shows to clients. */
  certificate: 'good' | 'expired' | 'untrusted';
  /** When the ZooKeeper session of a dead broker ends. */
  sessionUntil: number;
}

export interface LinkState {
  on: boolean;
  toxics: { name: string; type: string; stream: string; attributes: Record<string, number> }[];
}

interface PartitionLife {
  leader: number | null;
  leaderEpoch: number;
  replicas: number[];
  /** Brokers that lose their replica when the reassignment ends. */
  moving: { others: number[]; until: number };
}

interface State {
  nodes: Record<string, NodeState>;
  links: Record<string, LinkState>;
  partitions: PartitionLife[];
  /** The running consumer's open and refused connections. */
  consumer: { connections: number; refused: number };
  isClientKilled: boolean;
  /** By the name of a node, or `clients`. */
  dns: Record<string, DnsDamage>;
  topicConfig: Record<string, string>;
  brokersConfig: Record<string, string>;
  /** By client id, in bytes per second. */
  quotas: Record<string, number>;
  /** What the clients may not do. */
  forbidden: string[];
  /** The password with which the clients can log in. */
  password: string;
}

export class SimulatedCluster {
  readonly topology: Topology;
  /** All operations in order, such as "kill SIGKILL broker-1". */
  readonly operations: string[] = [];
  state: State;
  /** What a later process would have to undo. */
  readonly repairs = new Set<Repair>();
  /** Returns an error for operations that fail. */
  failure: (operation: string, subject: string) => Error | undefined = () => undefined;
  /** The additional duration of an operation, in ms. */
  delay: (operation: string, subject: string) => number = () => 0;
  /** The callers that disabled each link. */
  readonly offBy = new Map<string, Set<string>>();
  /** Whether processes exit if a file is damaged. */
  exitsOnDamage = false;
  /** Called when a process is replaced, with the new cluster id, if there is one. */
  onReplace: (name: string, clusterId: string | undefined) => void = () => {};
  zookeeperLeader = 'zookeeper-1';
  ignoresSigterm = false;
  /** Kafka ignores ACLs for super users, and there are none without an authorizer. */
  acls: 'applied' | 'ignored' | 'missing' = 'applied';
  /** The nodes that are part of the cluster now. */
  readonly coordination = new Map<string, Coordination>();
  /** The log lines of each node, since its container was created. */
  readonly logs = new Map<string, string[]>();
  /** The node whose log says that it is the controller. */
  elected: string | undefined;
  /** Metrics of all controllers. */
  readonly metrics: Record<string, number> = { ZkWriteBehindLag: 0 };
  readonly znodes = new Map<string, string>();
  /** The partitions that brokers report as out of sync. */
  outOfSync: string[] = [];
  /** What a command line tool of Kafka prints. */
  toolOutput: (args: readonly string[]) => string = () => '';
  onOperation: (operation: string) => void = () => {};
  /** Called when a process has booted. */
  onServing: (name: string) => void = () => {};
  #hidden: State | undefined;
  #pids = 100;
  readonly #wholeFiles: Record<string, Record<string, string>>;

  constructor(mode: Mode, sizes = defaultSizes) {
    this.topology = createTopology(mode, sizes);
    const { nodes, links } = this.topology;
    this.state = {
      nodes: Object.fromEntries(nodes.map((node) => [node.name, this.#newNode(node)])),
      links: Object.fromEntries(links.map(({ name }) => [name, { on: true, toxics: [] }])),
      partitions: [
        [1, 2, 3],
        [2, 3, 1],
        [3, 1, 2],
      ].map((replicas) => ({
        leader: replicas[0]!,
        leaderEpoch: 5,
        replicas,
        moving: { others: [], until: 0 },
      })),
      consumer: { connections: 4, refused: 0 },
      isClientKilled: false,
      topicConfig: { 'min.insync.replicas': '2' },
      dns: {},
      brokersConfig: {},
      forbidden: [],
      quotas: {},
      password: 'first',
    };
    this.#wholeFiles = Object.fromEntries(
      nodes.map(({ name }) => [name, { ...this.state.nodes[name]!.files }]),
    );
    for (const node of nodes) if (isInitialNode(this.topology, node)) this.admit(node.name);
  }

  /** The state that proofs read. */
  get observed(): State {
    return this.#hidden ?? this.state;
  }

  /** Hides later changes from proofs. */
  hideChanges(): void {
    this.#hidden = structuredClone(this.state);
  }

  showChanges(): void {
    this.#hidden = undefined;
  }

  node(name: string): NodeState {
    return this.state.nodes[name]!;
  }

  link(name: string): LinkState {
    return this.state.links[name]!;
  }

  /** Makes a node a part of the cluster. */
  admit(name: string, by = getInitialCoordination(this.topology, findNode(this.topology, name))): void {
    this.coordination.set(name, by);
  }

  log(name: string, line: string): void {
    this.logs.set(name, [...(this.logs.get(name) ?? []), line]);
  }

  record(operation: string): void {
    this.operations.push(operation);
    this.onOperation(operation);
  }

  /** Executes an operation, unless `failure` returns an error for it. */
  async act<T>(operation: string, subject: string, effect: () => T): Promise<T> {
    this.record(`${operation} ${subject}`);
    await sleep(operationMs + this.delay(operation, subject));
    const refusal = this.failure(operation, subject);
    if (refusal !== undefined) throw refusal;
    return effect();
  }

  end(name: string, exitCode: number, oomKilled = false): void {
    const now = performance.now();
    // A clean shutdown closes the ZooKeeper session.
    const sessionUntil = this.topology.mode === 'zk' && exitCode === 137 ? now + sessionMs : 0;
    const finishedAt = this.#stamp();
    const dead = { running: false, paused: false, pid: 0, exitCode, oomKilled, finishedAt, sessionUntil };
    Object.assign(this.node(name), dead);
    this.#elect();
  }

  /** Starts a process. It may exit at once. */
  start(name: string): void {
    const node = this.node(name);
    if (node.logDirectory === 'repaired') node.logDirectory = 'online';
    const taken = performance.now() < node.sessionUntil;
    const started = {
      running: true,
      pid: ++this.#pids,
      startedAt: this.#stamp(),
      oomKilled: false,
      exitCode: 0,
    };
    Object.assign(node, {
      ...started,
      unregistered: false,
      throttledPeriods: 0,
      servesAt: performance.now() + bootMs,
    });
    if (taken || node.diskFilled || (this.exitsOnDamage && this.hasDamagedFile(name))) {
      const { sessionUntil } = node;
      this.end(name, 1);
      node.sessionUntil = sessionUntil;
    }
    setTimeout(() => node.pid === started.pid && this.#logStart(name), bootMs);
  }

  /** Starts a node in a new container, on its old disk. */
  restart(name: string, by = this.coordination.get(name)): void {
    this.admit(name, by);
    this.logs.delete(name);
    this.start(name);
  }

  terminate(name: string): void {
    const { pid } = this.node(name);
    if (this.ignoresSigterm) return;
    setTimeout(() => this.node(name).pid === pid && this.end(name, 143), shutdownMs);
  }

  /** Starts a new process in a new container with an empty disk. */
  replace(name: string): void {
    if (this.node(name).running) this.end(name, 137);
    Object.assign(this.node(name), { container: `container-${++this.#pids}`, files: {}, diskFilled: false });
    this.start(name);
  }

  fill(name: string): void {
    this.node(name).diskFilled = true;
    setTimeout(() => this.node(name).diskFilled && this.node(name).running && this.end(name, 1), shutdownMs);
  }

  /** Closes the consumer's connections and refuses new ones. */
  closeGate(): number {
    const { connections } = this.state.consumer;
    this.state.consumer = { connections: 0, refused: 0 };
    setTimeout(() => this.state.consumer.connections === 0 && this.state.consumer.refused++, retryMs);
    return connections;
  }

  /** The consumer connects again after a short time. */
  openGate(): void {
    setTimeout(() => {
      this.state.consumer.connections = 4;
    }, retryMs);
  }

  hasDamagedFile(name: string): boolean {
    const { files } = this.node(name);
    return Object.entries(this.#wholeFiles[name]!).some(
      ([path, whole]) => files[path] !== undefined && files[path] !== whole,
    );
  }

  serves(name: string, { nodes } = this.state): boolean {
    const { running, paused, servesAt } = nodes[name]!;
    return running && !paused && performance.now() >= servesAt;
  }

  /** The ids of the registered brokers. */
  registered({ nodes } = this.state): number[] {
    const now = performance.now();
    const isRegistered = ({ name }: Node) => {
      const { running, unregistered, servesAt, sessionUntil } = nodes[name]!;
      return (running && !unregistered && now >= servesAt) || now < sessionUntil;
    };
    return findNodes(this.topology, 'broker')
      .filter(isRegistered)
      .map(({ id }) => id);
  }

  moveReplicas(partition: number, replicas: number[]): void {
    const life = this.state.partitions[partition]!;
    const others = life.replicas.filter((id) => !replicas.includes(id));
    const isNew = replicas.some((id) => !life.replicas.includes(id));
    Object.assign(life, { replicas, moving: { others, until: performance.now() + (isNew ? copyMs : 0) } });
    if (!replicas.includes(life.leader!)) this.setLeader(partition, replicas[0]!);
  }

  setLeader(partition: number, leader: number | null): void {
    const life = this.state.partitions[partition]!;
    Object.assign(life, { leader, leaderEpoch: life.leaderEpoch + 1 });
  }

  #logStart(name: string): void {
    const { roles } = findNode(this.topology, name);
    const usesZooKeeper = roles.includes('broker') && this.coordination.get(name) !== 'quorum';
    const line = roles.includes('zookeeper')
      ? 'FOLLOWING - LEADER ELECTION TOOK - 9 MS'
      : `Kafka Server started (kafka.server.${usesZooKeeper ? 'KafkaServer' : 'KafkaRaftServer'})`;
    this.log(name, line);
    this.onServing(name);
  }

  #elect(): void {
    const alive = this.registered();
    for (const [partition, { leader, replicas }] of this.state.partitions.entries()) {
      if (leader === null || alive.includes(leader)) continue;
      this.setLeader(partition, replicas.find((id) => alive.includes(id)) ?? null);
    }
  }

  #newNode(node: Node): NodeState {
    return {
      container: `container-${++this.#pids}`,
      running: true,
      paused: false,
      pid: ++this.#pids,
      exitCode: 0,
      oomKilled: false,
      startedAt: this.#stamp(),
      finishedAt: '',
      servesAt: 0,
      connected: true,
      cpuQuota: 0,
      throttledPeriods: 0,
      memoryBytes: machineBytes,
      diskFilled: false,
      diskDelays: [],
      logDirectory: 'online',
      files: filesOf(node, this.topology.mode, topic),
      unregistered: false,
      sessionUntil: 0,
      certificate: 'good',
    };
  }

  #stamp(): string {
    return `started or ended as number ${++this.#pids}`;
  }
}

/** Uses fake timers that advance whenever all code waits. */
export function useSimulatedTime(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'], fakeNodeBuiltins: true });
  vi.setTimerTickMode('nextTimerAsync');
}
