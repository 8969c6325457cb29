import type { Access } from '../access.ts';
import type { Topology } from '../topology.ts';

/** A second region. */
export interface Standby {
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
export interface Engine {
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
  /** Of a clock that never steps, and stops while the machine is paused. Missing if it is unknown. */
  monotonicMs?: number;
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
