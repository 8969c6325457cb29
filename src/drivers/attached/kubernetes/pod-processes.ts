/**
 * The processes of Kafka in pods. Faults expect a node that they have ended to stay down until they start it,
 * but Kubernetes restarts it at once. So the network of the pod refuses Kafka's connections until then, and
 * the node counts as down. Without a helper container, a node can only be restarted.
 */

import type { RemoteProgram } from '../../../base/remote-program.ts';
import {
  NotRunningError,
  type ProcessChange,
  type Processes,
  type ProcessState,
  RefusedError,
} from '../../../model/cluster/abilities/processes.ts';
import { waitForExitBy } from '../../../model/cluster/process-life.ts';
import { getSteadyMs } from '../../../model/cluster/steady-time.ts';
import type { Node, Topology } from '../../../model/cluster/topology.ts';
import { isCrashCode } from '../../../model/history/measures/whole-cluster/deaths.ts';
import type { HeldRules } from '../../docker/packets.ts';
import type { PodContainer } from '../cluster-file.ts';
import type { NodeNetworks } from '../node-networks.ts';
import { getProxyPort } from '../node-networks.ts';
import { type ContainerStatus, findStatus, type Pod, type Termination } from './pod.ts';
import type { PodContext } from './pod-context.ts';
import type { PodPausing } from './pod-pausing.ts';
import { formatScript } from './scripts.ts';

/** A node from the signal that ends it until it is started. */
interface Absence {
  startedAt: string;
  /** Kubernetes reports an exit about a second late. */
  endedAtMs?: number;
  /** Kept, because the status of a container has only its last exit. */
  end?: ProcessState | undefined;
  restartedAtMs?: number;
  rules?: Promise<HeldRules | undefined>;
}

/** A node that is started this soon after its restart was not meant to stay down. */
const intendedRestartMs = 1_000;

export function controlPodProcesses(
  context: PodContext,
  networks: NodeNetworks,
  pausing: PodPausing,
): Processes {
  const { pods, places, limits, topology, removedUids, remark, fail } = context;
  const canKeepDown = limits.helpers.includes('network');
  const absences = new Map<string, Absence>();
  const findPod = (node: string) => pods.get(places.get(node)!.name);
  const readStatus = (node: string) => findStatus(findPod(node), places.get(node)!.container);

  /** By node: the process that the watchers know as running. */
  const known = new Map<string, { startedAt: string; uid: string }>();
  const watchers = new Set<(change: ProcessChange) => void>();
  const report = (change: ProcessChange) => {
    for (const watcher of watchers) watcher(change);
  };
  const update = (node: string) => {
    const status = readStatus(node);
    const absence = absences.get(node);
    const { running, startedAt } = readProcessState(status);
    if (absence !== undefined) absence.end ??= findEnd(status, absence.startedAt);
    if (absence?.end !== undefined && running) absence.restartedAtMs ??= getSteadyMs();
    const before = known.get(node);
    const end = before && findEnd(status, before.startedAt);
    if (before && end) {
      known.delete(node);
      const isRemoved = removedUids.has(before.uid) && !isAlive(findPod(node), before.uid);
      const exitCode = chooseExitCode(end, { isRemoved, isSignalled: absence !== undefined });
      if (absence === undefined && !isRemoved && exitCode !== null && !isCrashCode(exitCode))
        fail(describeKill(node, end));
      report({ node, atMs: absence?.endedAtMs ?? getSteadyMs(), running: false, exitCode });
    }
    if (running && !known.has(node) && !(absence && canKeepDown)) {
      known.set(node, { startedAt, uid: findPod(node)!.metadata.uid });
      report({ node, atMs: getSteadyMs(), running: true, exitCode: null });
    }
    if (absence === undefined && status?.state.waiting?.reason === 'CrashLoopBackOff')
      remark(
        `Kubernetes delayed the restart of ${node} (CrashLoopBackOff); the recovery time includes this delay`,
      );
  };
  const updateAll = () => {
    for (const node of places.keys()) update(node);
  };
  updateAll();
  pods.onChange(updateAll);

  const state = async (node: Node): Promise<ProcessState> =>
    absences.get(node.name)?.end ?? {
      ...readProcessState(readStatus(node.name)),
      paused: pausing.isPaused(node),
      restartObstacle: explainBackOff(findPod(node.name)?.metadata.uid ?? '', readStatus(node.name)),
    };
  const keepDown = (node: string) =>
    networks.holdRules(node, refuseKafka(topology, node)).catch((error: Error) => {
      fail(`${node} could not be kept down (${error.message})`);
      return undefined;
    });
  return {
    state,
    waitForExit: waitForExitBy(state),
    async signal(node, signal) {
      const { name } = node;
      const { running, paused, startedAt } = await state(node);
      if (!running) throw new NotRunningError(`${name} is not running`);
      if (signal === 'SIGQUIT') return await (await sendSignal(context, places.get(name)!, signal)).end();
      // A process can have only one tracer, and the program that freezes it would end early.
      if (paused) await pausing.resume(node);
      const earlier = absences.get(name);
      const absence = earlier ?? { startedAt };
      absences.set(name, absence);
      const sender = await sendSignal(context, places.get(name)!, signal).catch((error: Error) => {
        if (earlier === undefined) absences.delete(name);
        throw error;
      });
      const ended = signal === 'SIGKILL' ? Promise.resolve() : sender.ended;
      void ended.then(() => {
        if (absences.get(name) !== absence) return;
        absence.endedAtMs ??= getSteadyMs();
        if (canKeepDown) absence.rules ??= keepDown(name);
      });
    },
    async start({ name }) {
      const absence = absences.get(name);
      if (absence === undefined) return;
      absences.delete(name);
      const { restartedAtMs = getSteadyMs() } = absence;
      if (canKeepDown && getSteadyMs() - restartedAtMs > intendedRestartMs)
        remark(
          `${name} stayed away until it was healed: Kubernetes restarted it, but kafka-chaos refused its connections`,
        );
      await (await absence.rules)?.release();
      update(name);
    },
    async watch(watcher, signal) {
      for (const node of known.keys()) watcher({ node, running: true, exitCode: null });
      watchers.add(watcher);
      if (!signal.aborted) await new Promise((resolve) => signal.addEventListener('abort', resolve));
      watchers.delete(watcher);
    },
  };
}

/** A budget can refuse an eviction for minutes. Until then, an exit is not the work of the run. */
const isAlive = (pod: Pod | undefined, uid: string) =>
  pod?.metadata.uid === uid && pod.metadata.deletionTimestamp === undefined;

/**
 * With its exit code, the end of a pod that this run has removed would look like the work of somebody else.
 * And Strimzi's init process reports a controlled shutdown as 0, which would count as a crash.
 */
function chooseExitCode(
  { exitCode }: ProcessState,
  { isRemoved, isSignalled }: Record<'isRemoved' | 'isSignalled', boolean>,
): number | null {
  return isRemoved || (isSignalled && exitCode === 0) ? null : (exitCode ?? null);
}

const describeKill = (node: string, { oomKilled, exitCode }: ProcessState) =>
  oomKilled
    ? `${node} exceeded the memory limit of its container (OOMKilled)`
    : `${node} was ended by something other than this run, such as its liveness probe (exit code ${exitCode})`;

/**
 * Only Kafka's own ports: a JVM that cannot resolve names would crash, and Kubernetes would delay its next
 * start.
 */
function refuseKafka(topology: Topology, node: string): string[] {
  const rules = topology.links.flatMap((link) => {
    if (link.port === 0) return [];
    if (link.source === node) return [`output reject to-port=${link.port}`];
    if (link.destination !== node) return [];
    return [link.port, getProxyPort(topology, link)].map((port) => `input reject to-port=${port}`);
  });
  return [...new Set(rules)];
}

function readProcessState(status: ContainerStatus | undefined): ProcessState {
  const { running, terminated = status?.lastState?.terminated } = status?.state ?? {};
  if (running !== undefined) return { running: true, paused: false, startedAt: running.startedAt };
  return terminated === undefined
    ? { running: false, paused: false, startedAt: '' }
    : readTermination(terminated);
}

/**
 * Kubernetes can restart a container before it reports the exit, so the exit may appear only as the last
 * state.
 * @returns how the process that began at `startedAt` has ended; undefined while it runs
 */
function findEnd(status: ContainerStatus | undefined, startedAt: string): ProcessState | undefined {
  if (status?.state.running?.startedAt === startedAt) return undefined;
  const ends = [status?.state.terminated, status?.lastState?.terminated];
  const own = ends.find((each) => each?.startedAt === startedAt);
  return own === undefined ? { running: false, paused: false, startedAt } : readTermination(own);
}

const readTermination = ({ exitCode, reason, startedAt, finishedAt }: Termination): ProcessState => ({
  running: false,
  paused: false,
  exitCode,
  startedAt,
  finishedAt,
  oomKilled: reason === 'OOMKilled',
});

/**
 * Kubernetes restarts a container at once after its first exit, and then after 10 s, 20 s, 40 s and so on. It
 * starts again from the beginning when the container has run for ten minutes.
 */

const resetAfterMs = 600_000;
/** After this many restarts in a row, the next one takes 160 s, which is longer than a fault may heal. */
const maxRestarts = 5;

/** By the UID of a pod: the restarts that no longer count. Kubernetes shows only their total. */
const expiredRestarts = new Map<string, number>();

/** @returns why the container would stay down for minutes if it ended now; undefined if it would not */
function explainBackOff(uid: string, status: ContainerStatus | undefined): string | undefined {
  const { restartCount = 0, state, lastState } = status ?? {};
  if (state?.running === undefined) return undefined;
  const leftMs = Date.parse(state.running.startedAt) + resetAfterMs - Date.now();
  const last = lastState?.terminated;
  if (leftMs < 0) expiredRestarts.set(uid, restartCount);
  else if (last && Date.parse(last.finishedAt) - Date.parse(last.startedAt) > resetAfterMs)
    expiredRestarts.set(uid, restartCount - 1);
  if (restartCount - (expiredRestarts.get(uid) ?? 0) < maxRestarts) return undefined;
  return `its container has restarted ${restartCount} times, so Kubernetes may delay the next restart for minutes (CrashLoopBackOff); try again in ${Math.ceil(leftMs / 60_000)} min`;
}

export type Signal = 'SIGKILL' | 'SIGTERM' | 'SIGQUIT';

/**
 * @returns after the signal was sent, the program that has sent it. After SIGTERM, that program ends with the
 *   process.
 * @throws EnvironmentError if the signal was not sent
 */
async function sendSignal(context: PodContext, place: PodContainer, signal: Signal): Promise<RemoteProgram> {
  const program = await startSender(context, place, signal);
  await program.readFirstLine().catch((cause: Error) => {
    const message = `cannot send ${signal} to Kafka in pod ${place.name}: ${cause.message}`;
    // The container can end before the output has arrived.
    if (!/exit code 137/.test(cause.message)) throw new RefusedError(message, { cause });
  });
  return program;
}

/** The JVM has handlers for the other signals, so even process 1 gets them. */
async function startSender(
  { kubectl, helpers, limits }: PodContext,
  place: PodContainer,
  signal: Signal,
): Promise<RemoteProgram> {
  const execute = (script: string[]) => kubectl.execute(place.name, place.container, script);
  if (signal !== 'SIGKILL' || !limits.firstProcesses.has(place.name))
    return execute(formatScript('signal', signal.replace('SIG', '')));
  if (limits.helpers.includes('process')) return await helpers.start(place, 'process', ['kill', '1']);
  return execute(formatScript('exhaustCpuTime'));
}
