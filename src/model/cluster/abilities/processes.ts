import { EnvironmentError } from '../../../base/errors.ts';
import type { Coordination } from '../migration.ts';
import type { Node } from '../topology.ts';

/** What is not known is missing: commands cannot tell a process id. */
export interface ProcessState {
  running: boolean;
  paused: boolean;
  pid?: number;
  exitCode?: number;
  /** Different for each start of the process. With `isFromPing`, only the starts by kafka-chaos count. */
  startedAt: string;
  finishedAt?: string;
  /** Whether the kernel's out-of-memory killer ended the process. */
  oomKilled?: boolean;
  /** The driver cannot see the process, and has pinged its port once. A ping can get lost. */
  isFromPing?: true;
  /** Why the process would not start again in time if it ended now. */
  restartObstacle?: string | undefined;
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
  /** A run gets it in steady time. Missing for a process that ran already. */
  atMs?: number;
  running: boolean;
  /** null for a process that runs, or if nobody knows it. */
  exitCode: number | null;
  /** The run has asked the process to end. */
  isRequested?: true;
}

export interface Pausing {
  pause(node: Node): Promise<void>;
  /** Does nothing if the process is not paused. */
  resume(node: Node): Promise<void>;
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

/** Changes to a node. Missing fields stay the same. */
export interface NodeChange {
  kafkaVersion?: string;
  /** Broker settings, in addition to those of the cluster. null removes one of those. */
  brokerSettings?: Readonly<Record<string, string | null>>;
  coordinatedBy?: Coordination;
  /** The voters of the quorum or ensemble that the node knows from then on. */
  voters?: readonly Node[];
}

export interface Replacement {
  /** Identifies the present process of a node, with its disk. */
  identify(node: Node): string;
  /** The change that gives a node its present version, settings and coordination back. */
  describe(node: Node): NodeChange;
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
