/** A pipeline, as faults and steps use it. */

export interface AppInstance {
  /** undefined while it does not run. */
  pid(): number | undefined;
  /** Starts it, unless it runs. */
  start(): void | Promise<void>;
  /**
   * Returns when it has ended, and whether it ran. It is killed after `graceMs`, and stays down until
   * `start`.
   */
  end(signal: 'SIGTERM' | 'SIGKILL', graceMs?: number): Promise<boolean>;
  /** @returns whether it runs */
  signal(name: 'SIGSTOP' | 'SIGCONT'): boolean | Promise<boolean>;
}

export interface PipelineControl {
  input: readonly string[];
  output: string;
  /** Its consumer group; undefined if it has none, or if that is unknown. */
  group: string | undefined;
  /** None for an application that kafka-chaos has not started. */
  instances: readonly AppInstance[];
  /** Whether the processes that get the signals of an instance were seen with a connection to a broker. */
  canSignal(instance: AppInstance): Promise<boolean>;
  /** Starts an instance. If others share the work with it, this returns when it has joined them. */
  join(instance: AppInstance): Promise<void>;
  /** Waits until a new input of each partition has come out. @returns whether that happened in time */
  untilFlowing(atMostMs: number): Promise<boolean>;
  /** Waits until all inputs so far have come out. */
  untilDelivered?(atMostMs: number): Promise<void>;
}
