/** Abilities of nodes in containers, both of those that kafka-chaos has started and of others. */
import { createInterface } from 'node:readline';
import { PassThrough, type Readable } from 'node:stream';
import type Docker from 'dockerode';
import pRetry from 'p-retry';
import { EnvironmentError } from '../../base/errors.ts';
import {
  type Cpus,
  NotRunningError,
  type Pausing,
  type ProcessChange,
  type Processes,
  type ProcessState,
  RefusedError,
} from '../../model/cluster/abilities/processes.ts';
import { waitForExitBy } from '../../model/cluster/process-life.ts';
import type { Node } from '../../model/cluster/topology.ts';
import { type DockerError, ignoreStatus } from './engine/docker-error.ts';
import { exitEvents } from './engine/traits.ts';

/** @throws EnvironmentError if the node has no container now */
export type FindContainer = (node: Node) => Docker.Container;

export function controlProcesses(
  docker: Docker,
  containerOf: FindContainer,
  /** The names of the containers that nodes have now or later. */
  names: ReadonlyMap<string, Node>,
): Processes {
  const state = async (node: Node) => readState(await containerOf(node).inspect());
  return {
    state,
    async signal(node, signal) {
      await containerOf(node)
        .kill({ signal })
        .catch((error: DockerError) => {
          // Without an answer from Docker, the process may have received the signal.
          if (error.statusCode === undefined) throw error;
          // Podman has no status of its own for that.
          const isStopped = error.statusCode === 409 || /can only kill running/.test(error.message);
          const Refusal = isStopped ? NotRunningError : RefusedError;
          throw new Refusal(error.message, { cause: error });
        });
    },
    waitForExit: waitForExitBy(state),
    async start(node) {
      // Docker answers 304 if the container is already running, and 409 if another fault has frozen it.
      await containerOf(node)
        .start()
        .catch(ignoreStatus(304))
        .catch(ignoreStatus(409, /paused/));
    },
    watch: (report, signal) => observeContainers(docker, { names, state }, report, signal),
  };
}

export function readState({ State: state }: Docker.ContainerInspectInfo): ProcessState {
  return {
    running: state.Running,
    paused: state.Paused,
    pid: state.Pid,
    exitCode: state.ExitCode,
    startedAt: state.StartedAt,
    finishedAt: state.FinishedAt,
    oomKilled: state.OOMKilled,
  };
}

/** The used fields of Docker's `start` and `die` events. */
export interface EngineEvent {
  Action: string;
  Actor: { Attributes: Record<string, string> };
  timeNano: number;
}

/** Docker's event stream also shows processes that restart at once, and exit codes. */
async function observeContainers(
  docker: Docker,
  { names, state }: { names: ReadonlyMap<string, Node>; state: Processes['state'] },
  report: (change: ProcessChange) => void,
  signal: AbortSignal,
): Promise<void> {
  const filters = { type: ['container'], container: [...names.keys()], event: ['start', ...exitEvents] };
  // Subscribe before the inspection, so that no exit is missed in between.
  const events = (await docker.getEvents({ filters: JSON.stringify(filters) })) as Readable;
  const lines = new PassThrough();
  const stop = () => {
    events.unpipe(lines);
    events.destroy();
    lines.end();
  };
  events.once('end', stop).once('error', stop).pipe(lines);
  signal.addEventListener('abort', stop, { once: true });
  if (signal.aborted) stop();
  for (const node of names.values()) {
    // Some nodes join later, and have no container yet.
    const isRunning = await state(node).then(
      ({ running }) => running,
      () => false,
    );
    if (isRunning && !signal.aborted) report({ node: node.name, running: true, exitCode: null });
  }
  for await (const line of createInterface({ input: lines })) {
    const change = toProcessChange(JSON.parse(line), names);
    if (change !== undefined && !signal.aborted) report(change);
  }
}

/** @returns undefined if the event is about another container */
export function toProcessChange(
  { Action: action, Actor: { Attributes: attributes }, timeNano }: EngineEvent,
  names: ReadonlyMap<string, Node>,
): ProcessChange | undefined {
  const node = names.get(attributes.name ?? '')?.name;
  if (node === undefined) return undefined;
  const running = action !== 'die';
  return { node, atMs: timeNano / 1e6, running, exitCode: running ? null : Number(attributes.exitCode) };
}

export function controlPausing(containerOf: FindContainer): Pausing {
  return {
    // On a busy machine, the kernel may need several tries to stop all threads.
    pause: (node) =>
      pRetry(() => containerOf(node).pause(), {
        retries: 3,
        minTimeout: 100,
        shouldRetry: ({ error }) => /unable to freeze/.test(error.message),
      }),
    resume: (node) =>
      containerOf(node)
        .unpause()
        .catch(ignoreStatus(500, /not paused/)),
  };
}

/** The kernel's default period for CPU quotas, in µs. */
const cpuPeriod = 100_000;

export function controlCpus(containerOf: FindContainer): Cpus {
  const readCpus = async (node: Node) =>
    (await containerOf(node).stats({ stream: false, 'one-shot': true })).cpu_stats;
  return {
    async getLimit(node) {
      const { HostConfig } = await containerOf(node).inspect();
      if (HostConfig.NanoCpus) {
        throw new EnvironmentError(
          `${node.name} runs in a container that already has a CPU limit (--cpus), so kafka-chaos cannot set another limit`,
        );
      }
      return HostConfig.CpuQuota ? HostConfig.CpuQuota / (HostConfig.CpuPeriod || cpuPeriod) : -1;
    },
    async limit(node, cpus) {
      const CpuQuota = cpus < 0 ? -1 : Math.round(cpus * cpuPeriod);
      // A rolling restart may have replaced the container.
      await containerOf(node).update({ CpuPeriod: cpuPeriod, CpuQuota }).catch(ignoreStatus(404));
    },
    countThrottledPeriods: async (node) => (await readCpus(node)).throttling_data.throttled_periods,
    getUsedMs: async (node) => Math.round((await readCpus(node)).cpu_usage.total_usage / 1e6),
  };
}
