/**
 * What a client library under test can do. To add a library, write a file like librdkafka.ts, and add it to
 * index.ts.
 */

import type { Access } from '../../model/cluster/access.ts';
import type { BuiltProgram } from '../../model/cluster/built-program.ts';
import type { Cluster } from '../../model/cluster/cluster.ts';
import type { RunClock } from '../../model/history/clock.ts';
import type { Operation } from '../../model/history/entry.ts';
import type { Acks, Producer } from '../requests/attempt.ts';
import type { Delivery } from '../requests/payload.ts';

/** By the names of the library, or by those of Kafka's Java client, such as `request.timeout.ms`. */
export type ClientSettings = Readonly<Record<string, string>>;

/** How a library names a setting, and its default; null if it has no fixed one. */
export type LibrarySettings = Readonly<Record<string, readonly [name: string, defaultValue: number | null]>>;

export type ClientRole = 'producer' | 'consumer';

export interface ClientLibrary {
  /** As `--client` takes it, and as results name it. */
  name: string;
  /** For `list clients`. */
  summary: string;
  /**
   * The settings that it shares with the Java client, by their names there. A program gets all, and decides
   * itself.
   */
  settings: Readonly<Record<ClientRole, LibrarySettings>>;
  isProgram?: true;
  /** Names in `settings` that the library gives to another setting. */
  homonyms?: readonly string[];
  /** Its further settings, which it takes as they are. */
  listSettings?(role: ClientRole): ReadonlySet<string>;
  /** @returns why the client does not get this one of its settings; undefined if it does */
  explainOverride?(name: string, settings: ClientSettings): string | undefined;
  /** For Kafka's own clients: their version. They have all settings that Kafka documents. */
  javaVersion?: (ofCluster: string) => string;
  /** Its main class in compose/services/. The run builds it, and passes it to `write`. */
  javaClass?: string;
  /** How it introduces itself to brokers. */
  software?: RegExp;
  /**
   * What it logs when a broker has not answered within its request timeout. Missing if it does not log that.
   */
  timeoutInLog?: RegExp;
  /** The first version of Kafka that it works with, in KRaft mode only. */
  since?: string;
  /** @throws UsageError if it is not installed */
  requireInstalled?(): void;
  /** Writes until it is stopped. */
  write?(options: WriteOptions): Promise<Running>;
  /** Reads in a consumer group until it is closed. Returns when it has joined the group. */
  read?(options: ReadOptions): Promise<Reading>;
  /** Its groups keep no order, and may skip a record for a while. */
  sharesRecords?: true;
}

interface ClientOptions {
  cluster: Cluster;
  access: Access;
  clientId: string;
  topic: string;
  /** By the names of the library. */
  settings: ClientSettings;
  /** Gets what the client logs. */
  log(line: string): void;
  /** Gets an error that a library in this process has thrown where no application could catch it. */
  onCrash(error: Error): void;
  /** Gets each difference between `settings` and the configuration that the client itself reports. */
  onDifference?(difference: string): void;
}

/** What an application sets on its producer; the library's defaults apply to everything else. */
export interface ProducerOptions
  extends Pick<ClientOptions, 'access' | 'clientId' | 'topic'>,
    Partial<Pick<ClientOptions, 'log' | 'onCrash'>> {
  acks: Acks;
  /** Needs acks -1. Missing: the library's default. */
  idempotent?: boolean | undefined;
  settings?: ClientSettings | undefined;
}

export interface WriteOptions extends ClientOptions, Pick<ProducerOptions, 'acks' | 'idempotent'> {
  /** Names its processes in the history. */
  name: string;
  partitions: readonly number[];
  /** How often to send to each partition. */
  intervalMs: number;
  clock: RunClock;
  record(operation: Operation): void;
  /** Starts the `javaClass` of the library. */
  built?: BuiltProgram | undefined;
  /** Sends with a producer, on the schedule of the probe. */
  drive(producer: Producer): Running;
}

export interface Running {
  stop(): Promise<void>;
}

export interface GroupReports {
  onDelivery(delivery: Delivery): void;
  /**
   * Every record below `nextOffset` was delivered. Control batches and aborted records count as delivered.
   */
  onPosition(partition: number, nextOffset: number): void;
  onGroup(change: GroupChange): void;
}

/** A change in the consumer group. `error` is Kafka's error name, or one of client-errors.ts. */
export interface GroupChange {
  /** `rebalancing` also covers a crash of the consumer, which joins again if it can. */
  what: 'rebalancing' | 'joined' | 'commit-failed';
  error: string | null;
}

export interface ReadOptions extends ClientOptions, GroupReports {
  groupId: string;
  /** Also deliver records of open and aborted transactions. */
  readUncommitted: boolean;
  /** Stops joining the group; the abort reason is thrown. */
  signal: AbortSignal;
}

export interface Reading {
  /** Whether the consumer has stopped for good, so that it will deliver no more records. */
  hasExited?(): boolean;
  close(): Promise<void>;
  /** Ends the consumer like a crash: it commits nothing more, and does not leave its group. */
  kill?(): Promise<void>;
}
