import { setTimeout as sleep } from 'node:timers/promises';
import { EnvironmentError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import { topicRequests } from '../../../kafka/requests/topics.ts';
import { readMetric } from '../../../model/cluster/jmx.ts';
import { isServing } from '../../../model/cluster/process-life.ts';
import { findNodes, type Node } from '../../../model/cluster/topology.ts';
import { hasZnode } from '../../../model/cluster/zookeeper.ts';
import type { UpgradeContext } from './upgrade-context.ts';

const pollMs = 500;

type ControllerMetric =
  | 'ZkMigrationState'
  /** Number of brokers in migration mode. */
  | 'MigratingZkBrokerCount'
  /**
   * Metadata records that are not in ZooKeeper yet. Only the active controller knows; the others report 0.
   */
  | 'ZkWriteBehindLag';

/** @returns undefined if the controller does not report the metric */
export async function readControllerMetric(
  { cluster }: UpgradeContext,
  controller: Node,
  name: ControllerMetric,
): Promise<number | undefined> {
  return await readMetric(cluster, controller, `kafka.controller:type=KafkaController,name=${name}`).catch(
    () => undefined,
  );
}

export interface WaitOptions {
  withinMs: number;
  /** Adds the cause to the timeout error. */
  findCause?: () => Promise<string | undefined>;
}

/**
 * Waits until one of the nodes has logged a matching line since its container was created.
 * @param nodes the controllers by default
 * @returns the node and the text that it logged
 * @throws EnvironmentError after `withinMs`
 */
export async function waitForLogLine(
  { cluster, signal }: UpgradeContext,
  line: RegExp,
  {
    withinMs,
    findCause,
    nodes = findNodes(cluster.topology, 'controller'),
  }: WaitOptions & { nodes?: readonly Node[] },
): Promise<string> {
  const end = new AbortController();
  const anyEnd = AbortSignal.any([signal, end.signal, AbortSignal.timeout(withinMs)]);
  const findLine = async (node: Node): Promise<string> => {
    while (!anyEnd.aborted) {
      // The log ends when a fault kills the controller, and continues after its restart.
      for await (const logged of cluster.logs.follow(node, anyEnd)) {
        const found = line.exec(logged)?.[0];
        if (found !== undefined) return `${node.name}: "${found}"`;
      }
      await sleep(pollMs, undefined, { signal: anyEnd }).catch(() => {});
    }
    throw new EnvironmentError(`${node.name} has not logged the expected line`);
  };
  try {
    return await Promise.any(nodes.map(findLine));
  } catch {
    signal.throwIfAborted();
    const nobodyLogged = nodes.length === 1 ? `${nodes[0]!.name} did not log` : 'no controller logged';
    throw new EnvironmentError(
      `${nobodyLogged} "${line.source}" within ${withinMs / 1_000} s${await describeCause(findCause)}`,
    );
  } finally {
    end.abort();
  }
}

/**
 * Waits until a controller reports the expected value.
 * @throws EnvironmentError after `withinMs`
 */
export async function waitForMetric(
  context: UpgradeContext,
  name: ControllerMetric,
  expected: number,
  { withinMs, findCause }: WaitOptions,
): Promise<string> {
  const { cluster, signal } = context;
  let last: number | undefined;
  const isReported = async () => {
    for (const controller of findNodes(cluster.topology, 'controller')) {
      if (!(await isServing(cluster, controller))) continue;
      const value = await readControllerMetric(context, controller, name);
      if (value === expected) return true;
      last = value ?? last;
    }
    return false;
  };
  if (await waitUntil(isReported, { atMostMs: withinMs, pollMs, signal })) return `${name} is ${expected}`;
  throw new EnvironmentError(
    `${name} is ${last ?? 'unknown'} instead of ${expected} after ${withinMs / 1_000} s${await describeCause(findCause)}`,
  );
}

const readControllerLogs = ({ cluster }: UpgradeContext): Promise<string[]> =>
  Promise.all(findNodes(cluster.topology, 'controller').map((node) => cluster.logs.read(node)));

/**
 * Names the node whose requests the controllers refuse, according to their logs. Without a permission,
 * controllers cannot even vote, and no message says why.
 */
export async function findRefusedNode(context: UpgradeContext): Promise<string | undefined> {
  const refused =
    /principal=(User:[^,]+), listenerName=.*\n.*\b(?:AuthorizerNotReady|ClusterAuthorization)Exception/;
  const user = (await readControllerLogs(context)).map((log) => refused.exec(log)?.[1]).find(Boolean);
  return (
    user &&
    `the controllers reject requests from ${user}; add this principal to super.users on the controllers`
  );
}

/** Names the brokers that the controllers still wait for, according to their logs. */
export async function findMissingBrokers(context: UpgradeContext): Promise<string | undefined> {
  const refusal = await findRefusedNode(context);
  if (refusal !== undefined) return refusal;
  const { cluster } = context;
  const logs = await readControllerLogs(context);
  // The active controller may change: the latest line of all logs counts.
  const [last] = logs
    .flatMap((log) => [...log.matchAll(/\[(\d{4}-\S+)\].*Still waiting for ZK brokers \[([\d, ]+)\]/g)])
    .toSorted((a, b) => (a[1]! < b[1]! ? 1 : -1));
  if (last === undefined) return undefined;
  const ids = last[2]!.split(',').map(Number);
  const missing = findNodes(cluster.topology, 'broker').filter(({ id }) => ids.includes(id));
  const names = missing.map(({ name }) => name).join(', ');
  return `${names} ${missing.length === 1 ? 'has' : 'have'} not registered with the controllers`;
}

async function describeCause(findCause: WaitOptions['findCause']): Promise<string> {
  const cause = await findCause?.().catch(() => undefined);
  return cause === undefined ? '' : `: ${cause}`;
}

/** Name of the topic, and id of the client that creates it. */
const dualWriteTest = 'kafka-chaos-dual-write';
/** Errors that mean that an earlier attempt succeeded. */
const doneErrors = { create: 'TOPIC_ALREADY_EXISTS', delete: 'UNKNOWN_TOPIC_OR_PARTITION' } as const;

/**
 * Creates and deletes a topic in Kafka, and waits until ZooKeeper has both changes.
 * @throws EnvironmentError after `withinMs`
 */
export async function verifyDualWrite(
  { cluster, signal }: UpgradeContext,
  withinMs: number,
): Promise<string> {
  const requests = topicRequests(cluster.access, dualWriteTest);
  const deadline = performance.now() + withinMs;
  const waitOrThrow = async (isDone: () => Promise<boolean>, error: string) => {
    const atMostMs = deadline - performance.now();
    if (!(await waitUntil(isDone, { atMostMs, pollMs, signal }))) throw new EnvironmentError(error);
  };
  const changeTopic = async (change: 'create' | 'delete') => {
    // While the controller changes, a request may find none, or its answer may get lost.
    await waitOrThrow(
      async () => {
        const { outcome, error } = await requests[change](dualWriteTest);
        return outcome === 'ok' || error?.name === doneErrors[change];
      },
      `Kafka did not ${change} a topic within ${withinMs / 1_000} s`,
    );
    await waitOrThrow(
      async () => (await hasZnode(cluster, `/brokers/topics/${dualWriteTest}`)) === (change === 'create'),
      `Kafka ${change}d a topic, but the change did not reach ZooKeeper within ${withinMs / 1_000} s`,
    );
  };
  try {
    await changeTopic('create');
    await changeTopic('delete');
    return 'a topic was created and deleted in Kafka, and both changes reached ZooKeeper';
  } finally {
    await requests.close();
  }
}
