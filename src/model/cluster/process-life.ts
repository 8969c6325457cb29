/** What faults, upgrades and health checks do with the process of a node. */
import { EnvironmentError } from '../../base/errors.ts';
import { waitUntil } from '../../base/promises.ts';
import { NotRunningError, type Processes, type ProcessState } from './abilities/processes.ts';
import type { Cluster, ClusterWith } from './cluster.ts';
import type { Node } from './topology.ts';

export const sigkillExitCode = 128 + 9;

/** @returns undefined unless the driver knows that the kernel has killed the process for lack of memory */
export async function explainMemoryKill(
  name: string,
  state: Promise<Pick<ProcessState, 'oomKilled'>>,
): Promise<string | undefined> {
  // The container may be gone already.
  const oomKilled = await state.then(
    (each) => each.oomKilled,
    () => false,
  );
  return oomKilled
    ? `${name} was killed for lack of memory; give the machine of the container engine more memory (Colima: "colima start --memory 8"), or raise the memory limit of the container`
    : undefined;
}

/** A lost packet, or a load balancer that has not learned of a new pod yet, fails single pings. */
const answersWithinMs = 10_000;

/**
 * Returns the state of a running process.
 * @param action what the fault is about to do, for the message: "broker-1 cannot be killed"
 * @throws EnvironmentError if another fault has already stopped or frozen the process
 */
export async function requireRunning(
  { processes }: ClusterWith<'processes'>,
  node: Node,
  action: string,
): Promise<ProcessState> {
  const isUp = ({ running, paused }: ProcessState): boolean => running && !paused;
  const readCertainState = async (): Promise<ProcessState | undefined> => {
    const state = await processes.state(node);
    return isUp(state) || !state.isFromPing ? state : undefined;
  };
  const state = await waitUntil(readCertainState, { atMostMs: answersWithinMs, pollMs: 200 });
  if (state && isUp(state)) return state;
  const reason = state
    ? `it is ${state.paused ? 'frozen' : 'not running'}`
    : `it has not responded at its address for ${answersWithinMs / 1_000} s`;
  throw new EnvironmentError(`${node.name} cannot be ${action}: ${reason}`);
}

/**
 * Like `requireRunning`, for a fault that ends the process, or whose healing does.
 * @throws EnvironmentError also if the node would stay down after the fault
 */
export async function requireRestartable(
  cluster: ClusterWith<'processes'>,
  node: Node,
  action: string,
): Promise<ProcessState> {
  const state = await requireRunning(cluster, node, action);
  if (state.restartObstacle === undefined) return state;
  throw new EnvironmentError(`${node.name} cannot be ${action}: ${state.restartObstacle}`);
}

/**
 * Whether a supervisor such as systemd has restarted a process that was seen dead.
 * @param startedAt of the process that has ended
 * @returns the reason why the node did not stay down; undefined if it did
 */
export async function explainEarlyReturn(
  { processes }: ClusterWith<'processes'>,
  node: Node,
  startedAt: string,
): Promise<string | undefined> {
  const now = await processes.state(node);
  if (!now.running || now.paused || now.startedAt !== startedAt) return undefined;
  return `${node.name} was restarted by something other than this run before its fault was healed; let its command in cluster.yaml also prevent the automatic restart, or use the fault "restart"`;
}

/** For drivers that can only ask for the state of a process. */
export const waitForExitBy =
  (state: Processes['state']): Processes['waitForExit'] =>
  async (node, before, { atMostMs, signal }) => {
    const hasEnded = async () => {
      const { running, startedAt } = await state(node);
      return !running || startedAt !== before;
    };
    if (await waitUntil(hasEnded, { atMostMs, signal })) return;
    throw new EnvironmentError(`${node.name} did not exit within ${atMostMs / 1_000} s`);
  };

/** After SIGKILL. A busy disk can delay it. */
const killedWithinMs = 60_000;

/** Kills the process, unless it is dead, and returns when it has ended. */
export async function killProcess({ processes }: ClusterWith<'processes'>, node: Node): Promise<void> {
  const { startedAt } = await processes.state(node);
  await processes.signal(node, 'SIGKILL').catch(ignoreDead);
  await processes.waitForExit(node, startedAt, { atMostMs: killedWithinMs });
}

/** How long a broker may take to hand over its partitions. */
const shutdownWithinMs = 60_000;

/** Ends the process in good order, or kills it after a minute. */
export async function shutDown(cluster: ClusterWith<'processes'>, node: Node): Promise<void> {
  const { processes } = cluster;
  const { startedAt } = await processes.state(node);
  await processes.signal(node, 'SIGTERM').catch(ignoreDead);
  await processes
    .waitForExit(node, startedAt, { atMostMs: shutdownWithinMs })
    .catch(() => killProcess(cluster, node));
}

/**
 * Kills the process if it is alive, and starts it again. Use this for a process that may still be shutting
 * down.
 */
export async function forceRestart(cluster: ClusterWith<'processes'>, node: Node): Promise<void> {
  await killProcess(cluster, node);
  await cluster.processes.start(node);
}

/**
 * Whether the process runs and answers, not over any link. A ZooKeeper server answers only as a member of a
 * quorum.
 */
export async function isServing(cluster: Cluster, node: Node): Promise<boolean> {
  if (!cluster.isMember(node)) return false;
  const state = await cluster.processes?.state(node);
  if (state !== undefined && (!state.running || state.paused)) return false;
  const ping = await cluster.pings?.node(node);
  return ping === undefined || (ping.answer === 'bytes' && !/not currently serving/.test(ping.text));
}

export async function findDownNodes(cluster: Cluster, nodes: readonly Node[]): Promise<Node[]> {
  const serving = await Promise.all(nodes.map((node) => isServing(cluster, node)));
  return nodes.filter((_, index) => !serving[index]);
}

/** Facts about a process that serves, for the evidence of a fault. */
type ServingProcess = { pid?: number; startedAt: string; serves: true };

/**
 * Returns the proof that a node serves, or undefined if it does not serve yet. Starts a process again that
 * has exited: with ZooKeeper, a broker that restarts after a kill exits (NodeExistsException at /brokers/ids)
 * until its old session has expired.
 */
export async function proveServing(
  cluster: ClusterWith<'processes'>,
  node: Node,
): Promise<ServingProcess | undefined> {
  const { running, pid, startedAt } = await cluster.processes.state(node);
  if (!running) await cluster.processes.start(node);
  if (!running || !(await isServing(cluster, node))) return undefined;
  return { ...(pid !== undefined && { pid }), startedAt, serves: true };
}

/** For `catch`: a dead process needs no signal. */
export function ignoreDead(error: unknown): void {
  if (!(error instanceof NotRunningError)) throw error;
}
