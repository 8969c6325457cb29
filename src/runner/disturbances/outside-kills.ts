/**
 * Notices nodes that somebody else has ended, such as by `docker kill` in another shell: the run would blame
 * Kafka for their outages.
 */
import { EnvironmentError } from '../../base/errors.ts';
import type { Cluster } from '../../model/cluster/cluster.ts';
import type { Entry } from '../../model/history/entry.ts';

/** By the exit code of a process that a signal has ended. */
const endings = new Map([
  [137, 'killed'],
  [143, 'stopped'],
]);

/** The abilities that can end a node. Their methods begin with the node. */
const deadly = ['processes', 'memory', 'replacement'] as const;

/**
 * @returns the cluster for this run, which remembers the nodes that the run has touched, and `noticed`, which
 *   aborts with the first node that another hand has ended
 */
export function observeKills(
  given: Cluster,
  { areExpected = false } = {},
): {
  cluster: Cluster;
  notice(entry: Entry): void;
  noticed: AbortSignal;
} {
  const touched = new Set<string>();
  const foreign = new AbortController();
  const cluster = { ...given };
  for (const name of deadly)
    if (given[name] !== undefined) Object.assign(cluster, { [name]: noteNodes(given[name], touched) });
  return {
    cluster,
    notice(entry) {
      if (areExpected || entry.type !== 'event' || entry.kind !== 'process' || touched.has(entry.node))
        return;
      const ending = endings.get(entry.exitCode ?? 0);
      if (ending !== undefined)
        foreign.abort(new EnvironmentError(`${entry.node} was ${ending} by something other than this run`));
    },
    noticed: foreign.signal,
  };
}

/** These only look. */
const harmless = new Set<PropertyKey>(['state', 'watch', 'waitForExit', 'getUse', 'identify']);

type Method = (node: { name: string }, ...others: unknown[]) => unknown;

const noteNodes = <T extends object>(ability: T, touched: Set<string>): T =>
  new Proxy(ability, {
    get(target, name) {
      const method = Reflect.get(target, name) as Method;
      if (harmless.has(name)) return method;
      return (...[node, ...others]: Parameters<Method>) => {
        touched.add(node.name);
        return method(node, ...others);
      };
    },
  });
