/**
 * Runs the program of hosts (compose/fault-tools/node-host/) in the network of a node, and pings ports
 * with it.
 */
import type Docker from 'dockerode';
import { EnvironmentError } from '../../base/errors.ts';
import type { Lookup, Pings } from '../../model/cluster/abilities/network.ts';
import {
  getMainPortKind,
  type Ping,
  type PingOptions,
  type PingResult,
  pingRequest,
  withTls,
} from '../../model/cluster/ping.ts';
import {
  clients,
  getPort,
  isClients,
  isService,
  type Link,
  type Node,
  type PortKind,
  type Topology,
} from '../../model/cluster/topology.ts';
import { executeIn } from './execute.ts';
import type { Host } from './hosts.ts';
import { hostProgram } from './links.ts';
import type { Proxies } from './proxies.ts';

export async function runHostProgram(
  container: Docker.Container,
  command: readonly string[],
): Promise<unknown> {
  const { exitCode, stdout, stderr } = await executeIn(container, [hostProgram, ...command]);
  if (exitCode === 0) return JSON.parse(stdout);
  throw new EnvironmentError(
    `the command "${command[0]}" failed in the helper container of a node with exit code ${exitCode}: ${stderr.trim()}`,
  );
}

/** Pings addresses from the network of a container, all at the same time. */
export async function pingFrom(
  container: Docker.Container,
  pings: readonly Ping[],
  times: Omit<PingOptions, 'request'>,
): Promise<PingResult[]> {
  return (await runHostProgram(container, formatPingCommand(pings, times))) as PingResult[];
}

export async function lookUpFrom(
  container: Docker.Container,
  name: string,
  timeoutMs: number,
): Promise<Lookup> {
  return (await runHostProgram(container, formatLookupCommand(name, timeoutMs))) as Lookup;
}

/** @param name must not be in /etc/hosts, as the host name of a container is */
export function formatLookupCommand(name: string, timeoutMs: number): string[] {
  return ['lookup', String(timeoutMs), name];
}

export function formatPingCommand(
  pings: readonly Ping[],
  { timeoutMs, idleMs, waitMs }: Omit<PingOptions, 'request'>,
): string[] {
  const targets = pings.map(({ address, request }) => `${address}=${request.toString('hex')}`);
  const command = waitMs === undefined ? ['ask'] : ['ask-later', String(waitMs)];
  return [...command, String(timeoutMs), String(idleMs), ...targets];
}

export function pingHosts(
  topology: Topology,
  hostOf: (name: string) => Host,
  proxies: Pick<Proxies, 'container' | 'clientsAddress'>,
  hasTls: boolean,
): Pings {
  const encode = (request: Buffer, service: PortKind) =>
    hasTls && !service.startsWith('zookeeper') ? withTls(request) : request;
  return {
    async node(node: Node, { timeoutMs = 1_000, idleMs = 20, request = pingRequest } = {}) {
      const service = getMainPortKind(node);
      // Not 127.0.0.1, because a KRaft controller listens only on its own address.
      const host = hostOf(node.name);
      const address = `${host.address}:${getPort(topology.nodes, node, service)}`;
      const pings = [{ address, request: encode(request(service), service) }];
      const [result] = await pingFrom(host.container, pings, { timeoutMs, idleMs });
      return result!;
    },
    /**
     * Links with the same source are pinged at the same time, and the sources one after the other: Docker
     * needs much processor time to start a command, and seven at once would delay Kafka.
     */
    async links(links, { request = pingRequest, ...times }) {
      const results = new Map<Link, PingResult>();
      for (const [source, own] of Map.groupBy(links, (link) =>
        isService(link.source) ? clients : link.source,
      )) {
        const isOutside = isClients(source);
        const { container } = isOutside ? proxies : hostOf(source);
        const pings = own.map(({ source: from, destination, port, service }) => {
          // The tap does not record connections to this address.
          if (isService(from)) return { address: `127.0.0.1:${port}`, request: request(service) };
          const address = `${isOutside ? proxies.clientsAddress : destination}:${port}`;
          return { address, request: encode(request(service), service) };
        });
        const answers = await pingFrom(container, pings, times);
        for (const [index, link] of own.entries()) results.set(link, answers[index]!);
      }
      return links.map((link) => results.get(link)!);
    },
  };
}
