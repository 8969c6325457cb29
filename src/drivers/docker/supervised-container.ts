/** Kills, freezes and restarts the container of a service. Every answer comes from the engine. */
import { setTimeout as sleep } from 'node:timers/promises';
import type Docker from 'dockerode';
import pRetry from 'p-retry';
import type { ControlledProcess } from '../../model/cluster/built-program.ts';
import { ignoreStatus } from './engine/docker-error.ts';

interface Supervision {
  beforeStart?(container: Docker.Container): Promise<void>;
  afterStart?(container: Docker.Container): Promise<void>;
  /** Not before a kill. */
  beforeStop?(container: Docker.Container): Promise<void>;
  onExit(reason: string): void;
  /** Creates the container that follows one which was shut down, as in a deployment. */
  create(): Promise<Docker.Container>;
  /** Ends the supervision. */
  signal: AbortSignal;
}

const restartAfterMs = 1_000;

/**
 * Starts the container, unless it runs. With `supervision`, it is also started after each of its own exits.
 */
export async function controlContainer(
  first: Docker.Container,
  supervision?: Supervision,
): Promise<ControlledProcess & { getContainer(): Docker.Container }> {
  let container = first;
  let pid: number | undefined;
  let isShutDown = false;
  let watch = new AbortController();
  let starting = Promise.resolve();
  const readState = async () => (await container.inspect()).State;
  const startProcess = async (): Promise<void> => {
    await supervision?.beforeStart?.(container);
    await container.start().catch(ignoreStatus(304));
    pid = (await readState()).Pid || undefined;
    await supervision?.afterStart?.(container);
  };
  const supervise = async (onExit: Supervision['onExit'], signal: AbortSignal): Promise<void> => {
    while (!signal.aborted) {
      const { StatusCode } = await container.wait();
      if (signal.aborted) return;
      pid = undefined;
      onExit(`exit code ${StatusCode}`);
      await sleep(restartAfterMs, undefined, { signal });
      starting = startProcess();
      await starting;
    }
  };
  const start = async (): Promise<void> => {
    if (pid !== undefined || supervision?.signal.aborted) return;
    watch.abort();
    watch = new AbortController();
    if (supervision && isShutDown) {
      await container.remove({ v: true }).catch(ignoreStatus(404));
      container = await supervision.create();
      isShutDown = false;
    }
    await startProcess();
    // It fails when the container is removed, or the engine stops, which the run notices by itself.
    if (supervision)
      supervise(supervision.onExit, AbortSignal.any([watch.signal, supervision.signal])).catch(() => {});
  };
  await start();
  return {
    getContainer: () => container,
    pid: () => pid,
    start,
    async end(signal, graceMs = 0) {
      watch.abort();
      await starting;
      pid = undefined;
      if (!(await readState()).Running) return false;
      isShutDown = signal === 'SIGTERM';
      if (isShutDown) await supervision?.beforeStop?.(container);
      // The service gets its own stop_grace_period, as in a real deployment.
      const timeout = supervision ? {} : { t: Math.ceil(graceMs / 1_000) };
      const ending = isShutDown ? container.stop(timeout) : container.kill();
      await ending.catch(ignoreStatus(304)).catch(ignoreStatus(409));
      await container.wait();
      return !(await readState()).Running;
    },
    signal: (name) => setPaused(container, name === 'SIGSTOP'),
  };
}

/** @returns whether the container runs, and is now in that state */
export async function setPaused(container: Docker.Container, shouldPause: boolean): Promise<boolean> {
  const { Running, Paused } = (await container.inspect()).State;
  // With cgroup v1, runc cannot freeze a container in which a process is just starting, such as a query.
  const pause = () => pRetry(() => container.pause(), { retries: 3, minTimeout: 100 });
  if (Running && Paused !== shouldPause) await (shouldPause ? pause() : container.unpause());
  return Running && (await container.inspect()).State.Paused === shouldPause;
}
