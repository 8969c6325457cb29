/**
 * What a driver can do with the nodes of a cluster. Each ability is small, and optional: a fault names those
 * that it needs. No function waits until a started node is ready.
 */

import type { Header } from 'tar-stream';
import { EnvironmentError } from '../../base/errors.ts';
import type { Access, Login } from './access.ts';
import type { ComposeProjects } from './compose-project.ts';
import type { LoadPods } from './load-control.ts';
import type { Coordination } from './migration.ts';
import type { PingOptions, PingResult } from './ping.ts';
import type { RequestReport, RequestRule } from './requests.ts';
import type { Link, Node, Topology } from './topology.ts';

export interface Abilities {
  processes: Processes;
  pausing: Pausing;
  pings: Pings;
  links: Links;
  toxics: Toxics;
  requests: Requests;
  idleConnections: IdleConnections;
  capacity: Capacity;
  packets: Packets;
  network: Network;
  dns: Dns;
  clientDns: Resolver;
  logs: Logs;
  cpus: Cpus;
  memory: Memory;
  files: Files;
  disks: Disks;
  slowDisks: SlowDisks;
  replacement: Replacement;
  java: Java;
  javaClients: JavaClients;
  acls: Acls;
  certificates: Certificates;
  logins: Logins;
  quotas: Quotas;
  prometheus: PrometheusServer;
  standby: Standby;
  compose: ComposeProjects;
  helpers: Helpers;
  engine: Engine;
  relay: Relay;
  pods: Pods;
  podDeletion: PodDeletion;
  evictions: Evictions;
  drains: Drains;
  loadPods: LoadPods;
}
export type AbilityName = keyof Abilities;
/** Why each of these abilities is missing, as the end of a sentence. */
export type MissingAbilities = Partial<Record<AbilityName, string>>;

/** What is not known is missing: commands cannot tell a process id. */
export interface ProcessState {
  running: boolean;
  paused: boolean;
  pid?: number;
  exitCode?: number;
  /** Different for each start of the process. */
  startedAt: string;
  finishedAt?: string;
  /** Whether the kernel's out-of-memory killer ended the process. */
  oomKilled?: boolean;
  /** The driver cannot see the process, and has pinged its port once. A ping can get lost. */
  isFromPing?: true;
}

/** The driver certainly did nothing. After any other error, a request may have been executed. */
export class RefusedError extends EnvironmentError {}

/** The process was dead already. */
export class NotRunningError extends RefusedError {}

interface ExitLimits {
  atMostMs: number;
  signal?: AbortSignal;
}

export interface Processes {
  state(node: Node): Promise<ProcessState>;
  /**
   * @throws RefusedError if the process certainly did not get the signal, and NotRunningError if it was dead
   */
  signal(node: Node, signal: 'SIGKILL' | 'SIGTERM' | 'SIGQUIT'): Promise<void>;
  /**
   * Waits until the process that began at `startedAt` has ended. Another one may run since, because something
   * else heals the node.
   * @throws EnvironmentError after `atMostMs`
   */
  waitForExit(node: Node, startedAt: string, limits: ExitLimits): Promise<void>;
  /** Does nothing if the process runs. */
  start(node: Node): Promise<void>;
  /** Reports the nodes that run, and then each process that exits or starts, until `signal` aborts. */
  watch(report: (change: ProcessChange) => void, signal: AbortSignal): Promise<void>;
}

export interface ProcessChange {
  node: string;
  /** Missing for a process that ran already. */
  atMs?: number;
  running: boolean;
  /** null for a process that runs, or if nobody knows it. */
  exitCode: number | null;
}

export interface Pausing {
  pause(node: Node): Promise<void>;
  /** Does nothing if the process is not paused. */
  resume(node: Node): Promise<void>;
}

export interface Pings {
  /** Pings a node's main service, not over any link. */
  node(node: Node, options?: Partial<PingOptions>): Promise<PingResult>;
  /** Pings the destinations of links over the links. @returns one result for each link, in the same order */
  links(links: readonly Link[], options: PingOptions): Promise<PingResult[]>;
}

/** Damages links and undoes it, without any proof. */
export interface Switches {
  on(): Promise<void>;
  off(): Promise<void>;
}

export type Direction = 'requests' | 'answers' | 'both';

export interface Links {
  /** Closes the connections, and refuses new ones. */
  refuse(links: readonly Link[]): Switches;
  /** Delivers nothing. */
  silence(links: readonly Link[], direction: Direction): Switches;
  /** Describes the damage of all damaged links, by name. */
  damaged(): Promise<Map<string, string>>;
  /** Who knows of the damage, for evidence. */
  witness: string;
}

/** https://github.com/Shopify/toxiproxy#toxics */
export interface Toxic {
  type: 'latency' | 'bandwidth' | 'slow_close' | 'timeout' | 'reset_peer' | 'slicer' | 'limit_data';
  attributes: Record<string, number>;
}

export interface Toxics {
  /** The address of Toxiproxy's API; empty if there is none for others. */
  address: string;
  add(links: readonly Link[], toxic: Toxic, direction: Direction): Switches;
}

/** Links that carry Kafka's protocol without TLS. */
export interface Requests {
  /** In a cluster with TLS, a service has to connect here, so that its requests can be read. */
  serviceAccess?: Access;
  add(
    links: readonly Link[],
    rule: RequestRule,
  ): Switches & {
    /** While it is on: a report for each proxy server. */
    readReports(): Promise<RequestReport[]>;
  };
}

export interface IdleConnections {
  /**
   * Drops all further requests of a connection that has sent nothing for `idleMs`. `off` closes it.
   * @param spared the client ids that are not affected
   */
  forget(links: readonly Link[], idleMs: number, spared: RegExp): Switches;
}

export interface Capacity {
  /**
   * Limits what each broker can send over all its links together, and what it can receive. The limit stays,
   * and is no fault.
   */
  limit(bytesPerSecond: number): Promise<void>;
}

interface Packets {
  /** Loses this percentage of the packets, at random. Connections stay open. */
  lose(links: readonly Link[], percent: number, direction: Direction): PacketSwitches;
}

export interface PacketSwitches extends Switches {
  /** How many packets were lost so far. */
  countLost(): Promise<number>;
}

/** Like a pulled cable: all packets are lost, and no connection is closed. */
export interface Network {
  isConnected(node: Node): Promise<boolean>;
  disconnect(node: Node): Promise<void>;
  /** Does nothing if the node is connected. */
  connect(node: Node): Promise<void>;
}

export const dnsFailures = ['time-out', 'fail', 'slow'] as const;

export interface DnsDamage {
  lookups: (typeof dnsFailures)[number];
  /** Of each response, if lookups are slow. */
  delayMs?: number | undefined;
}

export interface Lookup {
  /** "No such host" is an answer. */
  outcome: 'answered' | 'failed' | 'timed out';
  ms: number;
}

/** The DNS lookups of all programs in one network. The DNS server is never touched. */
export interface Resolver {
  damage(damage: DnsDamage): Switches;
  /** Makes a real lookup, without any cache. */
  lookUp(timeoutMs: number): Promise<Lookup>;
  /** @returns a text that changes when the network is replaced, which ends its damage */
  identifyNetwork(): Promise<string | undefined>;
}

export interface Dns {
  getResolver(node: Node): Resolver;
}

export interface Logs {
  /**
   * Yields the lines that a process writes until it ends or `signal` aborts. A line begins with its time:
   * `[2026-01-31T12:00:00,000]`.
   * @param sinceSeconds UNIX time in seconds; only later lines are yielded
   */
  follow(node: Node, signal?: AbortSignal, sinceSeconds?: number): AsyncIterable<string>;
  /** The whole log, from before restarts too. */
  read(node: Node): Promise<string>;
}

export interface Cpus {
  /** The number of CPUs that the process may use, or -1 if there is no limit. */
  getLimit(node: Node): Promise<number>;
  /** A negative number removes the limit. */
  limit(node: Node, cpus: number): Promise<void>;
  /** Counts the periods since the start of the process in which it used up its limit. */
  countThrottledPeriods(node: Node): Promise<number>;
  /** The processor time that the node has used. */
  getUsedMs(node: Node): Promise<number>;
}

export interface Memory {
  /** The used memory without the file cache, and the limit. Without a limit, it is the machine's memory. */
  getUse(node: Node): Promise<{ usedBytes: number; limitBytes: number }>;
  limit(node: Node, bytes: number): Promise<void>;
  removeLimit(node: Node, machineBytes: number): Promise<void>;
  /** Starts a program beside the process that allocates memory for up to a minute. */
  consume(node: Node, bytes: number): Promise<void>;
}

export interface FileEntry {
  header: Header;
  content: Buffer;
}

/** A file in a data directory. The header keeps its owner and mode. */
export interface DiskFile extends FileEntry {
  path: string;
}

/** The data directories of nodes, also of dead ones. Paths are relative to them. */
export interface Files {
  /** The names of the files in a folder; none if it does not exist. */
  list(node: Node, folder: string): Promise<string[]>;
  /** Fails if the file grows at the same time. */
  read(node: Node, path: string): Promise<DiskFile | undefined>;
  write(node: Node, file: DiskFile): Promise<void>;
  /** A folder with its files: the first entry is the folder itself. */
  readFolder(node: Node, path: string): Promise<FileEntry[]>;
  replaceFolder(node: Node, path: string, entries: readonly FileEntry[]): Promise<void>;
  has(node: Node, path: string): Promise<boolean>;
  /** Writes a file that identifies this disk. Kafka and ZooKeeper ignore it. @returns its path */
  mark(node: Node): Promise<string>;
}

export interface DiskSpace {
  sizeBytes: number;
  freeBytes: number;
  /** The system's error message for the last write, or an empty string. */
  writeError: string;
}

/** Disks of a limited size. */
export interface Disks {
  /** Takes all free space, also what was freed since the last call. */
  fill(node: Node): Promise<DiskSpace>;
  /** Returns this space. */
  free(node: Node): Promise<DiskSpace>;
  getSpace(node: Node): Promise<DiskSpace>;
}

export const diskOperations = ['writes', 'flushes'] as const;

export interface DiskDelay {
  /** `stall`: until the delay is switched off. */
  delayMs: number | 'stall';
  operations: readonly (typeof diskOperations)[number][];
  /** Relative to the data directory. */
  folder: string;
}

/** Disks that can be slow. The delay of a process outlives its restart. */
export interface SlowDisks {
  delay(node: Node, delay: DiskDelay): Switches;
  /** Ends all writes and flushes in a folder with an I/O error. */
  fail(node: Node, folder: string): Switches;
  /** Writes a file and flushes it, like the process of the node. */
  measure(node: Node, folder: string): Promise<{ writeMs: number; flushMs: number }>;
}

/** Changes to a node. Missing fields stay the same. */
export interface NodeChange {
  kafkaVersion?: string;
  /** Broker settings, in addition to those of the cluster. */
  brokerSettings?: Readonly<Record<string, string>>;
  coordinatedBy?: Coordination;
  /** The voters of the quorum or ensemble that the node knows from then on. */
  voters?: readonly Node[];
}

export interface Replacement {
  /** Identifies the present process of a node, with its disk. */
  identify(node: Node): string;
  /** Starts a node on an empty disk, which is formatted for the cluster of this id if the node needs it. */
  start(node: Node, clusterId: string, change?: NodeChange): Promise<void>;
  /** Starts a spare in the present cluster. */
  join(node: Node, change?: NodeChange): Promise<void>;
  /**
   * Kills a node, removes its data, and starts it on an empty disk.
   * @param clusterId the default is the present cluster
   */
  replace(node: Node, clusterId?: string): Promise<void>;
  /** Shuts a node down, and starts the changed node on the same disk, which must be a limited disk. */
  exchange(node: Node, change: NodeChange): Promise<void>;
  /** Shuts a node down, and removes it with its data. */
  end(node: Node): Promise<void>;
}

/** Kafka's and ZooKeeper's own programs, run beside the process of a node. */
export interface Java {
  /**
   * @param files are written first, by absolute path
   * @returns the exit code, and standard output followed by standard error
   */
  run(
    node: Node,
    mainClass: string,
    args: readonly string[],
    files?: Readonly<Record<string, string>>,
  ): Promise<{ exitCode: number | null; printed: string }>;
  /** The data directory of the nodes. */
  dataDirectory: string;
  /** The path of the node's configuration. */
  propertiesOf(node: Node): string;
}

/** One of Kafka's own clients that print a line of JSON for each event, such as VerifiableProducer. */
export interface JavaProgram {
  /** Becomes a part of the name of its container. */
  name: string;
  kafkaVersion: string;
  mainClass: string;
  access: Access;
  /** Besides the bootstrap servers. */
  args: readonly string[];
  /** Are written to `propertiesPath`, after those for its access. */
  settings: Readonly<Record<string, string>>;
  onLine(line: string): void;
}

export interface JavaClients {
  propertiesPath: string;
  /**
   * Waits until the client says that it is ready.
   * @throws EnvironmentError with the last log lines if it exits before that
   */
  start(program: JavaProgram): Promise<{
    /** Asks the client to end, and kills it after `graceMs`. Returns after `onLine` has got the last line. */
    stop(graceMs: number): Promise<void>;
  }>;
}

/** Permissions can be taken from the clients. */
interface Acls {
  /** The name of the clients in Kafka's ACLs. */
  user: string;
  /** Users whose permissions can be tried, and how each gets in. */
  tried: ReadonlyMap<string, Access>;
}

/** Each listener of a broker has its own certificate. */
export const listeners = ['clients', 'brokers'] as const;
export type Listener = (typeof listeners)[number];

export interface Certificates {
  /**
   * Gives a running broker a new certificate, which lasts a year by default.
   * @throws EnvironmentError if Kafka refuses it
   */
  replace(
    node: Node,
    listener: Listener,
    options: { expiresInMs?: number; isTrusted?: boolean },
  ): Promise<void>;
  /** What the broker shows to a new connection. `isTrusted`: clients and brokers know who signed it. */
  read(node: Node, listener: Listener): Promise<{ expiresAt: Date; isTrusted: boolean }>;
}

export interface Logins {
  /** Changes the password of a user that belongs to this cluster alone. */
  setPassword(login: Login): Promise<void>;
}

/** The quota `producer_byte_rate` of client ids. */
export interface Quotas {
  has(clientId: string): Promise<boolean>;
  /** @param bytesPerSecond for each broker; null removes the quota */
  set(clientId: string, bytesPerSecond: number | null): Promise<void>;
  /** @returns for each broker that responds, how long it tells a producer with this id to wait now */
  measureThrottleMs(clientId: string): Promise<number[]>;
}

/** The values of a series, one for each second in which it had data. */
export interface Series {
  metric: Record<string, string>;
  values: [seconds: number, value: string][];
}

export interface Prometheus {
  /** Of its HTTP API. */
  address: string;
  /** How far its clock is ahead. Only pushed samples need it, because requests are converted. */
  aheadMs: number;
  /**
   * Requests a resource of the API.
   * @throws EnvironmentError with Prometheus' own message
   */
  request<Data>(resource: string, parameters?: Record<string, string>): Promise<Data>;
  /** Evaluates an expression for each second since a time (ms). */
  query(expression: string, sinceMs: number): Promise<Series[]>;
}

export interface PrometheusServer {
  /**
   * Starts a Prometheus that reads every node and evaluates the rules of the request.
   * @param signal also aborts all later requests
   */
  start(signal: AbortSignal, aheadMs?: number): Promise<Prometheus>;
}

/** A second region. */
interface Standby {
  /** How MirrorMaker gets into this cluster from there, over links of its own. */
  remoteAccess: Access;
  /** Boots a cluster with the version and the settings of this one. */
  boot(topology: Topology, signal: AbortSignal): Promise<{ access: Access; release(): Promise<void> }>;
}

/** Programs that every run depends on and no fault touches. */
export interface Helpers {
  /** @param fail gets what failed, such as "Toxiproxy died" */
  watch(fail: (what: string, cause?: Error) => void): Promise<Disposable>;
}

/** The machine that runs the containers. It may have its own clock and processors. */
interface Engine {
  /** Whether the log and the process events of this node have the engine's timestamps. */
  runs(node: string): boolean;
  /** The number of its processors. Missing if this machine's number applies. */
  processors?: number | undefined;
  startSensor(): Promise<EngineSensor>;
}

export interface EngineSensor extends Disposable {
  /** How often it may be read. */
  everyMs: number;
  read(): Promise<EngineReading>;
}

export interface EngineReading {
  systemMs: number;
  /** The first line of /proc/stat. Missing if it is unknown, or the same as on this machine. */
  stat?: string;
}

/** Carries the connections of clients to an engine on another machine. Its delays are not Kafka's. */
export interface Relay {
  watch(watcher: {
    /** Gets times of `process.hrtime`. */
    stall?(fromNs: bigint, toNs: bigint): void;
    fail?(what: string): void;
  }): Disposable;
  /** @throws EnvironmentError if the relay is closed, or does not respond at the moment */
  check(): void;
}

export interface PodState {
  name: string;
  /** A pod that replaces another one has the same name, but a new UID. */
  uid: string;
  address: string | undefined;
  /** The Kubernetes node. */
  host: string | undefined;
  /** According to the pod's own readiness probe. */
  isReady: boolean;
  /** It was deleted, and is shutting down. */
  isEnding: boolean;
  /** How long its StatefulSet wants it to be ready before a rolling restart goes on (`minReadySeconds`). */
  minReadyMs?: number;
  /** Its StatefulSet creates it only when the pods before it are ready (`OrderedReady`). */
  startsInOrder?: boolean;
}

/**
 * Nodes in pods. Each way to remove a pod is an ability of its own, because it needs a permission of its own.
 */
export interface Pods {
  /** @returns undefined between the end of a pod and the creation of the next one */
  describe(node: Node): PodState | undefined;
}

export interface PodDeletion {
  /** Does not wait until the pod is gone. */
  delete(pod: PodState): Promise<void>;
}

export interface Evictions {
  /** @returns false if the disruption budget does not allow it now */
  evict(pod: PodState): Promise<boolean>;
}

export interface Drains {
  /** `on` cordons the Kubernetes node and begins to evict its pods, and `off` uncordons it. */
  drain(
    node: Node,
    host: string,
  ): Switches & {
    /** @throws EnvironmentError if the drain has failed */
    isDrained(): Promise<boolean>;
  };
  uncordon(host: string): Promise<void>;
}
