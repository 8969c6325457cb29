import { EnvironmentError } from '../../base/errors.ts';
import type { Node } from './topology.ts';

/** Generous, because the machine may be busy. */
const startTimeoutMs = 120_000;

/**
 * The log line of a node that is ready. A ZooKeeper server is ready when it has joined a quorum, or runs
 * standalone.
 */
function getServingPattern(node: Node): RegExp {
  return node.roles.includes('zookeeper')
    ? /(LEADING|FOLLOWING) - LEADER ELECTION TOOK|PrepRequestProcessor \(sid:0\) started/
    : /started \(kafka\.server\.(KafkaServer|KafkaRaftServer)\)/;
}

/**
 * Waits until a node logs that it is ready.
 * @param followLog yields the lines of its process until that exits or the signal aborts
 * @param onLine receives every log line until then
 * @throws NodeStoppedError if the process exits
 * @throws EnvironmentError if the node is not ready within two minutes
 */
export async function waitUntilServing(
  node: Node,
  followLog: (signal: AbortSignal) => AsyncIterable<string>,
  { signal, onLine }: { signal: AbortSignal; onLine?: (line: string) => void },
): Promise<void> {
  const serving = getServingPattern(node);
  const timeout = AbortSignal.timeout(startTimeoutMs);
  let lastError = '';
  for await (const line of followLog(AbortSignal.any([timeout, signal]))) {
    onLine?.(line);
    if (serving.test(line)) return;
    if (/\b(ERROR|FATAL)\b|Exception|^Error/.test(line)) lastError = line;
  }
  signal.throwIfAborted();
  const reason = lastError && `; last error in its log: ${lastError}`;
  if (timeout.aborted) {
    throw new EnvironmentError(`${node.name} was not ready within ${startTimeoutMs / 1000} s${reason}`);
  }
  throw new NodeStoppedError(`${node.name} exited before it was ready${reason}`);
}

export class NodeStoppedError extends EnvironmentError {}
