/**
 * The Toxiproxy server of a cluster. Every link goes through it.
 *
 * In a node's network, the names of all other nodes resolve to Toxiproxy, and each service has its own port
 * number. So the network of a connection identifies its source, and the port identifies its destination.
 */
import type Docker from 'dockerode';
import type { ICreateToxicBody, ToxicAttributeTypes } from 'toxiproxy-node-client';
import { EnvironmentError } from '../../base/errors.ts';
import {
  clients,
  isBetweenZones,
  isClients,
  isService,
  type Link,
  type Topology,
} from '../../model/cluster/topology.ts';
import type { Host } from './hosts.ts';
import { answersToxic, capacityToxic, defineProxy, tapPort, toxiproxyAliases } from './links.ts';
import { controlServiceLinks } from './service-links.ts';
import { startToxiproxy } from './toxiproxy-server.ts';

export type Proxies = Awaited<ReturnType<typeof startProxies>>;
export type ToxicBody = ICreateToxicBody<ToxicAttributeTypes>;

/** A round trip between two zones of a region takes about a millisecond. */
const distance = {
  name: 'distance',
  type: 'latency',
  stream: 'downstream',
  toxicity: 1,
  attributes: { latency: 1, jitter: 0 },
} as ToxicBody;

/** The tap listens on the port of its link, so the proxy that has the toxics needs another one. */
const unusedPortOffset = 10_000;
const tapTimeoutMs = 10_000;

/** @param otherPorts of programs that share the network of Toxiproxy */
export async function startProxies(
  docker: Docker,
  cluster: string,
  topology: Topology,
  image: string,
  otherPorts: readonly number[] = [],
) {
  const clientLinks = topology.links.filter(({ source }) => isClients(source));
  const tapped = new Map(
    clientLinks.filter(({ source }) => isService(source)).map((link) => [link.name, link]),
  );
  const ports = [
    ...otherPorts,
    ...(tapped.size > 0 ? [tapPort] : []),
    ...clientLinks.map(({ port }) => port),
  ];
  const server = await startToxiproxy(docker, cluster, image, ports);
  const { container, api, publishedPort, clientsAddress } = server;
  const offBy = new Map<string, Set<string>>();
  const callTap = async (body: object): Promise<unknown> => {
    const request = { method: 'POST', body: JSON.stringify(body), signal: AbortSignal.timeout(tapTimeoutMs) };
    const response = await fetch(`http://127.0.0.1:${publishedPort(tapPort)}`, request);
    const text = await response.text();
    if (!response.ok) throw new EnvironmentError(`the proxy of the service failed: ${text.trim()}`);
    return text === '' ? undefined : JSON.parse(text);
  };
  const serviceLinks = controlServiceLinks([...tapped.values()], callTap);
  const setEnabled = async (link: string) => {
    const proxy = await api.get(link);
    const { listen, upstream } = proxy;
    await proxy.update({ enabled: !offBy.get(link)?.size, listen, upstream });
    await serviceLinks.update(link);
  };
  return {
    ...server,
    callTap,
    serviceLinks,
    /** The port on 127.0.0.1 of each link of clients, by its name. */
    clientPorts: new Map(clientLinks.map(({ name, port }) => [name, publishedPort(port)])),
    /** Creates the proxies of links with the same source: a host, or the clients. */
    async open(links: readonly Link[], source: Host | typeof clients, hosts: ReadonlyMap<string, Host>) {
      if (source !== clients) {
        await source.network.connect({
          Container: container.id,
          EndpointConfig: {
            IPAMConfig: { IPv4Address: source.toxiproxyAddress },
            Aliases: toxiproxyAliases(topology, source.node),
          },
        });
      }
      const listen = source === clients ? clientsAddress : source.toxiproxyAddress;
      // A single ZooKeeper node has no links, and Toxiproxy's client fails for an empty list.
      if (links.length === 0) return;
      await api.populate(
        links.map((link) => ({
          ...defineProxy(link, listen, hosts.get(link.destination)!.address),
          ...(tapped.has(link.name) && { listen: `127.0.0.1:${link.port + unusedPortOffset}` }),
        })),
      );
      await Promise.all(links.map(({ name }) => serviceLinks.update(name)));
      const distant = links.filter((link) => isBetweenZones(topology, link));
      await Promise.all(distant.map(({ name }) => this.addToxic(name, distance)));
    },
    /** Disables a link: it refuses connections and closes the present ones. `by` identifies the caller. */
    switchOff: (link: string, by: string) => {
      offBy.getOrInsert(link, new Set()).add(by);
      return setEnabled(link);
    },
    /** Enables a link again, unless another caller still keeps it disabled. */
    switchOn: (link: string, by: string) => {
      offBy.get(link)?.delete(by);
      return setEnabled(link);
    },
    async addToxic(link: string, toxic: ToxicBody) {
      const type = toxic.type === 'reset_peer' && tapped.has(link) ? 'reset_tapped' : toxic.type;
      await (await api.get(link)).addToxic({ ...toxic, type } as ToxicBody);
    },
    /** @returns its attributes */
    async readToxic(link: string, name: string): Promise<unknown> {
      return (await (await api.get(link)).getToxic(name)).attributes;
    },
    /** Does nothing if the toxic does not exist. */
    async removeToxic(link: string, name: string) {
      try {
        await (await (await api.get(link)).getToxic(name)).remove();
      } catch (error) {
        if (!/status code 404/.test((error as Error).message)) throw error;
      }
    },
    /** Describes the damage of all damaged links, by name: "off" or the types of the toxics. */
    async damaged() {
      // The objects of Toxiproxy's client do not contain the toxics.
      type State = { name: string; enabled: boolean; toxics: { type: string; name: string }[] };
      const { data } = await api.api.get<Record<string, State>>(`${api.host}/proxies`);
      const found = Object.values(data).map(({ name, enabled, toxics }) => [
        name,
        [
          ...(enabled ? [] : ['off']),
          ...toxics
            .filter(
              (toxic) => ![distance.name, answersToxic].includes(toxic.name) && toxic.type !== capacityToxic,
            )
            .map((toxic) => toxic.type),
        ].join(', '),
      ]);
      return new Map(found.filter(([, wrong]) => wrong !== '') as [string, string][]);
    },
  };
}
