/** A program that comes with kafka-chaos, such as MirrorMaker, and is ready to run. */
import type { Launched } from '../../base/launch.ts';

export interface BuiltProgram {
  command: readonly string[];
  /** Missing if it runs on this machine. */
  containers?: ProgramContainers | undefined;
}

type Environment = Readonly<Record<string, string>>;

export interface InstanceRequest {
  /** A command line for the shell. */
  command: string;
  /** Besides that of this process, or of the image. */
  environment: Environment;
  /** Gets each line of its output. */
  onLine?: ((line: string) => void) | undefined;
  /** Is called when the program has ended by itself. @returns whether to start it again */
  onExit(reason: string): boolean;
}

/** A program that takes orders on its input, and ends with it. */
export interface PipedProgram extends Pick<Launched, 'closed' | 'endInput'> {
  child: Pick<Launched['child'], 'stdin' | 'stdout' | 'stderr'>;
  signal(name: 'SIGKILL'): unknown;
}

/** Starts containers of the image that has the program. They reach the same brokers as this process. */
export interface ProgramContainers {
  startInstance(request: InstanceRequest): Promise<ControlledProcess & AsyncDisposable>;
  launch(command: readonly string[], environment: Environment): Promise<PipedProgram>;
}

/** A process or a container that faults can end and freeze. */
export interface ControlledProcess {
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
