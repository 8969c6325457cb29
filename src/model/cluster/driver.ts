import type { BuiltProgram } from './built-program.ts';
import type { Cluster } from './cluster.ts';
import type { DocumentedSettings, Settings, SettingsOwner } from './settings.ts';
import type { Topology } from './topology.ts';
import type { TakeTurn } from './turn.ts';

/** Many times the data of a run. Only written data takes memory. */
export const defaultDiskBytes = 512 * 1024 ** 2;

export interface ClusterRequest {
  topology: Topology;
  settings: Settings;
  /** For brokers and controllers, below `settings`. A release that lacks one of them ignores it. */
  nodeSettings?: Readonly<Record<string, string>>;
  /**
   * The size of each node's data directory, which is then in memory and can fill up. With Infinity, it is on
   * the machine's disk. Both outlive the node's container.
   */
  diskBytes?: number | undefined;
  /**
   * The names of the nodes whose disks can be slow. Their containers get the permission to mount file
   * systems.
   */
  slowDisks?: readonly string[] | undefined;
  /**
   * Whether faults will need Toxiproxy. A cluster that runs already gets it in front of its nodes then, which
   * resets connections.
   */
  needsProxies?: boolean | undefined;
  /**
   * The name of the experiment, if other experiments may use the cluster, too. A cluster serves each of them
   * once.
   */
  sharedAs?: string;
  /** Whether a service runs as a process of this machine, and so can use ports of kafka-chaos itself. */
  hasLocalService?: true;
  /** Whether the run leaves topics and groups with unknown names, which the next run must not find. */
  leavesUserData?: true;
  /** Describes what the run can leave running, with its topics and groups, for a run with the same one. */
  serviceKey?: string;
  /** Whether the run ignores pauses as short as that of a preferred leader election. */
  toleratesElections?: true;
}

export interface Report {
  /** A warning, which stays on the screen. */
  say(line: string): void;
  /** What happens now. */
  progress(line: string): void;
}

export interface MachineSize {
  processors: number;
  /** What clusters can use. */
  memoryBytes: number;
}

export interface Driver {
  /** The version of the clusters. */
  kafkaVersion: string;
  /**
   * Returns a cluster whose nodes all serve. Without one, or if `signal` aborts, nothing stays behind.
   * @throws UsageError for a setting that this Kafka version does not have
   * @throws EnvironmentError if a node does not start
   */
  provide(request: ClusterRequest, report: Report, signal: AbortSignal): Promise<Cluster>;
  /** Removes the shared clusters that wait for a run. */
  removeIdle?(): Promise<void>;
  /** The topology of a cluster that runs already; a requested one is booted by default. */
  topology?: Topology;
  /** The machine on which it boots clusters. */
  readMachineSize?(): Promise<MachineSize>;
  /** Missing unless its clusters share the machine with other runs of the same command. */
  takeTurn?: TakeTurn;
  /** The names of other clusters on the machine. They disturb measurements. */
  findOtherClusters(): Promise<string[]>;
  /** Provides another Kafka version, for upgrades and for Java clients. */
  addVersion(version: string, say: (line: string) => void): Promise<void>;
  /** Builds a Java program that comes with kafka-chaos, unless that was done before. */
  provideProgram(mainClass: string, say: (line: string) => void): Promise<BuiltProgram>;
  /** The settings that a Kafka version has. A driver that boots no nodes knows only those of the clients. */
  readSettings(kafkaVersion: string, of: SettingsOwner): Promise<DocumentedSettings>;
  /** The same cluster as a compose file, for people without this program. */
  writeComposeFile?(request: ClusterRequest): string | undefined;
}
