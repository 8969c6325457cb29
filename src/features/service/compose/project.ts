/** A team's Compose project, which runs with a test cluster in the place of its own brokers. */
import type { Usage } from '../../../base/process-usage.ts';
import type { Say } from '../../../base/say.ts';
import type { ControlledProcess } from '../../../model/cluster/built-program.ts';
import type { ProjectControl, ServiceReach } from '../run/service-control.ts';

/** A Compose file or its folder, or several that Compose merges. */
export type ComposeFiles = string | readonly string[];

export interface ProjectRequest {
  file: ComposeFiles;
  /** If set, only these start, with the services that the other fields name and all their dependencies. */
  up?: readonly string[] | undefined;
  /**
   * The service that faults kill, freeze and redeploy. Without it, the service is a command on this machine,
   * and finds the copy at the ports that the file publishes.
   */
  service?: string | undefined;
  /** Whether it gets several instances. */
  isScaled?: boolean;
  /** All services that other runs test in its place, including itself. */
  attacked?: readonly string[] | undefined;
  /** Further services that must start. */
  alsoNeeded?: readonly string[] | undefined;
  /** The database of the service, which faults stop and freeze. */
  store?: string | undefined;
  /** The service in which the output command runs. */
  resultsIn?: string | undefined;
  /** The names or URLs of the services that a fault can cut off. */
  dependencies?: readonly string[] | undefined;
  /** URLs of its services that kafka-chaos has to reach. */
  urls: readonly string[];
  /** The `urls` that only steps and the output command use. No input passes through them. */
  sideUrls?: readonly string[] | undefined;
}

export interface ProjectObserver {
  /** Gets each line that a container prints. */
  onLine(service: string, line: string): void;
  /** A container has ended. */
  onExit?(service: string): void;
  /** The service has tried to connect to an address that the brokers no longer have. */
  onOldAddress?(): void;
  say: Say;
  signal: AbortSignal;
}

export interface ServiceInstance extends ControlledProcess {
  /** Whether it has opened a connection to a broker. */
  hasConnected(): Promise<boolean>;
  readUsage(): Promise<Usage>;
}

export interface RunningProject extends ProjectControl, AsyncDisposable {
  /**
   * Returns the first container of the service, and starts another one for each further call.
   * @param onExit is called when it has exited by itself; it is then started again
   * @param isTemporary if so, it shares no volume with the other instances
   */
  addInstance(onExit: (reason: string) => void, isTemporary?: boolean): Promise<ServiceInstance>;
  /** The services whose definitions name the service that has the results. */
  storeUsers?: readonly string[];
  /** Sentences about the services and addresses that the copy lacks. */
  gaps?: readonly string[];
  /** Whether further services have connected to Kafka, besides those behind the requested URLs. */
  hasOtherClients?(): Promise<boolean>;
  /** A URL must have the host and the port of a requested URL. */
  reach: ServiceReach;
}

export interface ComposeProjects {
  /** @throws StartError if Compose cannot build or start the project */
  start(request: ProjectRequest, observer: ProjectObserver): Promise<RunningProject>;
}
