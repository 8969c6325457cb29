/** Acts on processes with the commands of `cluster.yaml`, such as `ssh kafka1 sudo systemctl start kafka`. */
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../base/errors.ts';
import { launch } from '../../base/launch.ts';
import { signalTree } from '../../base/process-table.ts';
import { lastLines, requireSuccess, runShell } from '../../base/run-command.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import type { Pings } from '../../model/cluster/abilities/network.ts';
import { type Pausing, type Processes, RefusedError } from '../../model/cluster/abilities/processes.ts';
import { waitForExitBy } from '../../model/cluster/process-life.ts';
import { getSteadyMs } from '../../model/cluster/steady-time.ts';
import type { Node } from '../../model/cluster/topology.ts';
import type { AttachedNode, CommandName } from './cluster-file.ts';
import { timestamp } from './log-times.ts';

const pollMs = 200;
/** A JVM on a slow machine, with many partitions to load. */
const listensWithinMs = 180_000;
/** A command that starts a service may wait for it. */
const endsWithinMs = 240_000;
/**
 * A router accepts the connection, and closes it when it gives up on the broker: HAProxy after 3 s. Until
 * then, the broker seems frozen.
 */
const routerClosesWithinMs = 5_000;

type FindNode = (node: Node) => AttachedNode;

/** @throws EnvironmentError with the last output if the command fails, or does not end */
async function run(node: AttachedNode, name: CommandName): Promise<void> {
  const command = node[name];
  if (command === undefined) {
    throw new RefusedError(`cluster.yaml has no "${name}" command for ${node.name}`);
  }
  const what = `the "${name}" command for ${node.name}`;
  // A node that is being started must survive the end of kafka-chaos.
  const ending = await runShell(command, AbortSignal.timeout(endsWithinMs), { group: 'independent' });
  if (ending === undefined)
    throw new EnvironmentError(
      `${what} did not finish within ${endsWithinMs / 1_000} s: ${maskText(command)}`,
    );
  requireSuccess(ending, what, () => lastLines(maskText(ending.output)) || 'it printed nothing');
}

/**
 * What the commands did is seen at the port of the node: a dead process refuses connections, or its router
 * closes them. A frozen process does not answer.
 */
export function commandProcesses(find: FindNode, ping: Pings['node']): Processes {
  const starts = new Map<string, number>();
  /** Until when a process may refuse connections because it has just been started, by node. */
  const starting = new Map<string, number>();
  /**
   * The nodes that have not been seen running since they were signalled or started. Only their pings wait for
   * a router.
   */
  const possiblyDead = new Set<string>();
  const state: Processes['state'] = async (node) => {
    const { answer } = await ping(
      node,
      possiblyDead.has(node.name) ? { timeoutMs: routerClosesWithinMs } : {},
    );
    const listens = answer === 'bytes' || answer === 'silent';
    if (listens && starting.delete(node.name)) possiblyDead.delete(node.name);
    return {
      running: listens || performance.now() < (starting.get(node.name) ?? 0),
      paused: answer === 'silent',
      startedAt: `start ${starts.get(node.name) ?? 0}`,
      isFromPing: true,
    };
  };
  return {
    state,
    async signal(node, signal) {
      const name = ({ SIGKILL: 'kill', SIGTERM: 'stop', SIGQUIT: undefined } as const)[signal];
      if (name === undefined)
        throw new RefusedError(`cluster.yaml has no command that sends ${signal} to ${node.name}`);
      starting.delete(node.name);
      possiblyDead.add(node.name);
      await run(find(node), name);
    },
    waitForExit: waitForExitBy(state),
    async start(node) {
      possiblyDead.add(node.name);
      if ((await state(node)).running) {
        if (!starting.has(node.name)) possiblyDead.delete(node.name);
        return;
      }
      starts.set(node.name, (starts.get(node.name) ?? 0) + 1);
      await run(find(node), 'start');
      starting.set(node.name, performance.now() + listensWithinMs);
    },
    async watch() {},
  };
}

export function commandPausing(find: FindNode): Pausing {
  return {
    pause: (node) => run(find(node), 'pause'),
    resume: (node) => run(find(node), 'resume'),
  };
}

/** Yields what the command `logs` prints, each line with the present time before it. */
export async function* followCommand({ logs }: AttachedNode, signal?: AbortSignal): AsyncGenerator<string> {
  if (logs === undefined) return;
  const shell = launch(`exec ${logs}`, { stdio: ['ignore', 'pipe', 'ignore'] });
  const stop = () => signalTree(shell, 'SIGTERM');
  signal?.addEventListener('abort', stop, { once: true });
  if (signal?.aborted) stop();
  try {
    for await (const line of createInterface({ input: shell.child.stdout! }))
      yield `[${timestamp(new Date(getSteadyMs()))}] ${line}`;
    await shell.closed;
    // A command that ends at once must not be repeated in a busy loop.
    await sleep(pollMs);
  } finally {
    signal?.removeEventListener('abort', stop);
    stop();
  }
}
