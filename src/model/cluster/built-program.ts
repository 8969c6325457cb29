/** A program that comes with kafka-chaos, such as MirrorMaker, and is ready to run. */
import type { Launched } from '../../base/launch.ts';
import type { ControlledProcess } from '../../features/service/run/service-control.ts';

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
