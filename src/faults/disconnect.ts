/**
 * Disconnects a node from its network, like a pulled cable: all packets are lost, and no connection is
 * closed. The process continues to run.
 */

import { z } from 'zod';
import { EnvironmentError } from '../base/errors.ts';
import type { ClusterWith } from '../model/cluster/cluster.ts';
import { proveServing } from '../model/cluster/process-life.ts';
import type { Node } from '../model/cluster/topology.ts';
import { isService } from '../model/cluster/topology.ts';
import { droppedSyns } from '../model/history/fault-effects.ts';
import { nodeFault } from './damage.ts';

export const disconnect = nodeFault({
  kind: 'disconnect',
  summary: 'disconnects the running node from the network; healed by reconnecting it',
  demands: { active: 'idle', healing: 'calm' },
  needs: ['processes', 'network', 'pings'],
  parameters: z.strictObject({}),
  async damage({ cluster }, node) {
    const { network } = cluster;
    if (!(await network.isConnected(node))) {
      throw new EnvironmentError(`${node.name} is already disconnected from its network`);
    }
    return {
      effect: `${node.name} is unreachable`,
      apply: () => network.disconnect(node),
      async proveEffect() {
        const isUnreachable = !(await answersOverLinks(cluster, node)) && !(await network.isConnected(node));
        const hasService = cluster.topology.links.some(({ source }) => isService(source));
        return isUnreachable
          ? { networks: 0, 'answers from it': 'none', ...(hasService && droppedSyns) }
          : undefined;
      },
      undo: () => network.connect(node),
      async proveHealed() {
        const serving = await proveServing(cluster, node);
        if (serving === undefined || !(await answersOverLinks(cluster, node))) return undefined;
        return { ...serving, 'answers from it': 'some' };
      },
    };
  },
});

async function answersOverLinks(cluster: ClusterWith<'pings'>, node: Node): Promise<boolean> {
  const links = cluster.topology.links.filter((link) => link.destination === node.name);
  const results = await cluster.pings.links(links, { timeoutMs: 500, idleMs: 20 });
  return results.some(({ answer }) => answer === 'bytes');
}
