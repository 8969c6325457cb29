/** Pings nodes at their addresses, and links from the networks of their sources. */

import { EnvironmentError } from '../../base/errors.ts';
import type { Pings } from '../../model/cluster/abilities/network.ts';
import { splitAddress, type Tls } from '../../model/cluster/access.ts';
import { getMainPortKind, type PingResult, pingRequest, withTls } from '../../model/cluster/ping.ts';
import { clients, type Link, type PortKind } from '../../model/cluster/topology.ts';
import { ask, askBroker, unreachable } from './ask.ts';
import { type AttachedNode, hasOwnNetwork } from './cluster-file.ts';
import { findAddress, type NodeNetworks } from './node-networks.ts';

/**
 * @param clientTls how clients connect; it differs from the brokers' listener if a load balancer terminates
 *   TLS
 */
export function createPings(
  find: (node: { name: string }) => AttachedNode,
  networks: NodeNetworks | undefined,
  portsWithTls: readonly PortKind[],
  clientTls?: Tls,
): Pings {
  // A busy broker needs seconds for a TLS handshake.
  const getDefaultTimeoutMs = (node: { name: string }) => (clientTls && find(node).address ? 5_000 : 1_000);
  const encode = (request: Buffer, service: PortKind, host?: string) =>
    portsWithTls.includes(service) ? withTls(request, host) : request;
  const requireNetworks = ({ name }: { name: string }) => {
    if (networks !== undefined && hasOwnNetwork(find({ name }))) return networks;
    throw new EnvironmentError(
      `${name} cannot be checked for a response: cluster.yaml has no address, container or pod for this node`,
    );
  };
  return {
    async node(node, { timeoutMs = getDefaultTimeoutMs(node), idleMs = 20, request = pingRequest } = {}) {
      const { address, ports } = find(node);
      const service = getMainPortKind(node);
      if (address !== undefined) {
        const tls = service === 'client' ? clientTls : undefined;
        const bytes = tls ? request(service) : encode(request(service), service, splitAddress(address).host);
        return await askBroker(address, bytes, { timeoutMs, idleMs }, tls);
      }
      // Only other nodes know the addresses of controllers.
      const own = requireNetworks(node);
      const port = ports[service];
      if (port === undefined) {
        throw new EnvironmentError(
          `${node.name} cannot be checked for a response: add its "${service}" port to cluster.yaml`,
        );
      }
      // A dead container has no address, and no network to ping from.
      const host = await findAddress(own, node.name);
      if (host === undefined) return unreachable;
      const ping = { address: `${host}:${port}`, request: encode(request(service), service) };
      return await own.pingInside(node.name, ping, { timeoutMs, idleMs });
    },
    async links(links, { request = pingRequest, ...times }) {
      const results = new Map<Link, ReturnType<Pings['node']>>();
      for (const link of links) {
        const { source, destination: name, service } = link;
        if (source !== clients) continue;
        const address = find({ name }).address!;
        results.set(link, ask(address, encode(request(service), service, splitAddress(address).host), times));
      }
      for (const [source, own] of Map.groupBy(links, (link) => link.source)) {
        if (source === clients) continue;
        const inside = requireNetworks({ name: source });
        const pings = await Promise.all(
          own.map(async ({ destination: name, port, service }) => ({
            // A dead node has no address. Nothing answers at this one.
            address: `${(await findAddress(inside, name, source)) ?? '192.0.2.1'}:${port}`,
            request: encode(request(service), service),
          })),
        );
        const answers = inside.pingFrom(source, pings, times);
        for (const [index, link] of own.entries()) {
          const result = answers.then((all) => treatAsProxied(all[index]!, link));
          results.set(link, result);
        }
      }
      return await Promise.all(links.map((link) => results.get(link)!));
    },
  };
}

/**
 * Only the leader of an ensemble listens for its peers. A proxy would accept the connection to a follower,
 * and nobody would answer.
 */
const treatAsProxied = (result: PingResult, { service }: Link): PingResult =>
  service === 'zookeeper-peer' && result.answer === 'refused' ? { ...result, answer: 'silent' } : result;
