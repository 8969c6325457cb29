import { EnvironmentError } from '../../base/errors.ts';
import type { ClusterWith } from './cluster.ts';
import type { Node } from './topology.ts';

const timeoutMs = 30_000;

/**
 * Measures the live heap: the bytes that remain after a full garbage collection. On SIGQUIT, the JVM collects
 * garbage and prints a class histogram, whose last line is the total (docker/node-command.ts sets the
 * option).
 * @throws EnvironmentError if the JVM does not print it within 30 s
 */
export async function measureLiveHeap(
  { processes, logs }: ClusterWith<'processes' | 'logs'>,
  node: Node,
  signal: AbortSignal,
): Promise<number> {
  const anyEnd = AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]);
  const sinceSeconds = Date.now() / 1000;
  await processes.signal(node, 'SIGQUIT');
  for await (const line of logs.follow(node, anyEnd, sinceSeconds)) {
    const bytes = /^Total +\d+ +(\d+)$/.exec(line.trim())?.[1];
    if (bytes !== undefined) return Number(bytes);
  }
  signal.throwIfAborted();
  throw new EnvironmentError(
    `${node.name} did not report its heap usage (a JVM class histogram) within ${timeoutMs / 1000} s`,
  );
}
