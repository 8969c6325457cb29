/**
 * Finds the active controller in the logs of the controllers. During a migration from ZooKeeper to KRaft
 * there is no other way: brokers then report any broker as the controller.
 */
import type { ClusterWith } from './cluster.ts';
import { findPossibleControllers } from './targets.ts';
import type { Node } from './topology.ts';

/**
 * Parses the log line of an elected controller. `epoch` is ZooKeeper's for a broker, and the quorum's for a
 * KRaft controller.
 */
export function parseElection(line: string): { atMs: number; epoch: number } | undefined {
  const found =
    /^\[(\S+?),(\d{3})\].*(?:Becoming the active controller at epoch |successfully elected as the controller\. Epoch incremented to )(\d+)/.exec(
      line,
    );
  if (found === null) return undefined;
  const [, time, fraction, epoch] = found;
  return { atMs: Date.parse(`${time}.${fraction}Z`), epoch: Number(epoch) };
}

/** Finds the leader of the quorum or, before the quorum exists, the broker that was elected last. */
export async function findElectedController(cluster: ClusterWith<'logs'>): Promise<Node | undefined> {
  const members = findPossibleControllers(cluster.topology).filter((node) => cluster.isMember(node));
  const quorum = members.filter(({ roles }) => roles.includes('controller'));
  const elections = await Promise.all(
    (quorum.length > 0 ? quorum : members).map(async (node) => {
      const log = await cluster.logs.read(node);
      return log.split('\n').flatMap((line) => {
        // Docker puts a binary header before the line.
        const election = parseElection(line.slice(Math.max(0, line.indexOf('['))));
        return election === undefined ? [] : [{ node, ...election }];
      });
    }),
  );
  return elections.flat().toSorted((a, b) => b.epoch - a.epoch || b.atMs - a.atMs)[0]?.node;
}
