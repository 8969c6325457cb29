import type { PacketSwitches } from '../../../model/cluster/abilities/network.ts';
import type { Switches } from '../../../model/cluster/abilities/switches.ts';
import type { ControlledProcess } from '../../../model/cluster/built-program.ts';
import type { OddRecordKind } from '../odd-records.ts';

/** Why a fault does not suit a service. It completes "because …". */
interface Obstacle {
  obstacle: string;
}

/** A record that a fault has written to the input partition `source`. */
export type OddInput = { id: string; source: string; offset: number } | Obstacle;

/** An instance that shares the work until `stop`. */
export type AddedInstance = { instance: number; partitions: number; stop(): Promise<void> } | Obstacle;

export type BackendKind = 'store' | 'dependencies';

/** The store of a service, or its schema registry and the other services that the team has named. */
export interface Backend {
  names: readonly string[];
  /** Resets all connections. */
  refuse(): PacketSwitches;
  /** The client gets a connection reset instead of this percentage of the responses. */
  resetAnswers(percent: number): PacketSwitches;
  /** Drops all responses, and closes their connections without telling the client. */
  dropAnswers(): PacketSwitches;
  freeze: Switches;
}

/** For faults that change the topics of a service. */
export interface TopicChanges {
  /** If not, the run reports new partitions as not checked. */
  canGrow(): Promise<boolean>;
  /**
   * Sends inputs to the new partitions from now on.
   * @param sizes the new number of partitions, by topic
   * @returns false if they have no leaders yet
   */
  useNewPartitions(sizes: Readonly<Record<string, number>>): Promise<boolean>;
  /** Waits until the service has the new partitions. @returns whether that happened in time */
  untilNoticed(atMostMs: number): Promise<boolean>;
  /** Whether its next metadata refresh can be further away than its patience. */
  mayNoticeLater(): boolean;
  /**
   * @returns why deleting inputs would prove nothing, or would make the service look wrong
   * @throws EnvironmentError if inputs are still being written
   */
  explainUndeletable(): string | undefined;
  /** Writes a record to each partition that need not come out. */
  writeUnjudged(): Promise<void>;
  /** Call it after inputs were deleted, or after a topic was replaced. */
  reopen(options?: { isReplaced: boolean }): Promise<void>;
}

/** What faults can do only in a Compose project. */
export interface ProjectControl {
  /** The container that has the results of the service. */
  store?: ControlledProcess | undefined;
  /** Gives the names of the brokers another IP address. */
  changeAddress?: (() => Promise<{ before: string; after: string }>) | undefined;
  backends?: Partial<Record<BackendKind, Backend>> | undefined;
  /**
   * Call it when all instances were shut down. Their successors get empty volumes.
   * @returns the paths of the mounted folders, which keep their files
   */
  wipeVolumes?: (() => Promise<string[]>) | undefined;
}

export interface ServiceControl extends ProjectControl {
  topics: TopicChanges;
  /** From its first start to its first request, or to its first output if requests cannot be seen. */
  startMs?: number | undefined;
  /** Multiplies the usual rate. 0 also waits until the earlier inputs have come out. */
  scaleInputs(factor: number): Promise<void>;
  /** The topics that it reads. With inputs over HTTP, the topic behind the API; none if that is unknown. */
  input: readonly string[];
  /** The topics that it writes. */
  output: readonly string[];
  /**
   * Writes to the first of `input`.
   * @returns undefined if there is no such topic, or if Kafka has not acknowledged the record
   */
  sendOddInput(oddity: OddRecordKind): Promise<OddInput | undefined>;
  /** In a Compose project, the topic to which it passes the inputs on. */
  nextTopic?: string | undefined;
  /** If so, faults of its requests must spare the other services. */
  isInChain?: boolean;
  isTransactional?: boolean;
  /** The inputs that it gets per second. */
  rate: number;
  /** Its consumer group; undefined if it has none, or if that is unknown. */
  group: string | undefined;
  /** The ids of the members that its group had before the first fault. */
  listMembersBeforeFault(): readonly string[];
  /** None for a service that kafka-chaos has not started. */
  instances: readonly ControlledProcess[];
  /** Whether the processes that get the signals of an instance were seen with a connection to a broker. */
  canSignal(instance: ControlledProcess): Promise<boolean>;
  /** Starts an instance. If others share the work with it, this returns when it has joined them. */
  join(instance: ControlledProcess): Promise<void>;
  addInstance(): Promise<AddedInstance>;
  /** Why an instance may be unable to start with an empty disk. */
  mayNeedDisk?: string | undefined;
  /** In a chain, the service that reads `input` if the tested one reads no topic. */
  otherReader?: string | undefined;
  /** How long it collects inputs before it writes their results; 0 if it writes them at once. */
  getBatchMs(): number;
  /** Whether its inputs are paused. */
  isIdle(): boolean;
  /** Records that the rest of the method was left out. */
  skipSteps(): void;
  /** Waits until a new input of each partition has come out. @returns whether that happened in time */
  untilFlowing(atMostMs: number): Promise<boolean>;
  /** Like `untilFlowing`, but ends early if an instance has ended in this run. @returns whether one has */
  untilFlowingOrEnded(atMostMs: number): Promise<boolean>;
  /** Whether new inputs come out, for a time that can be too short to try each partition. */
  hasOutput(atMostMs: number): Promise<boolean>;
  /** Whether its consumer group may belong to another service of its Compose project. */
  hasOtherClients?: (() => Promise<boolean>) | undefined;
  /** How many requests its API has accepted so far; missing if its inputs go to a topic. */
  countAccepted?(): number;
  /** Waits until all inputs so far have come out. */
  untilDelivered(atMostMs: number): Promise<void>;
}

/**
 * How kafka-chaos reaches what belongs to a service. Both functions are called for each use, so the answer
 * may change when the service restarts. If they throw, only that request or query fails.
 */
export interface ServiceReach {
  /** Turns a URL as the user wrote it into one that works on this machine. */
  mapUrl(url: string): string | Promise<string>;
  /** Turns a command in a service into a program with arguments for this machine. Only Compose has it. */
  enter?(command: ServiceCommand): Promise<readonly string[]>;
}

export interface ServiceCommand {
  service: string;
  line: string;
  /** The program must have them in its environment. */
  variables: Readonly<Record<string, string>>;
  /** Whether it gets a container of its own if the service is not running. */
  mayCreate: boolean;
}

export const localReach: ServiceReach = { mapUrl: (url) => url };

/** From SIGTERM to SIGKILL, as in Kubernetes. */
export const graceMs = 30_000;
