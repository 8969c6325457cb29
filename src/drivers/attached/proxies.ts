/**
 * Toxiproxy in front of nodes that run already: each node gets an interceptor, with a proxy for each link
 * that arrives there.
 */
import { EnvironmentError } from '../../base/errors.ts';
import { allSettledOrThrow, unlessAborted } from '../../base/promises.ts';
import type { RemoteProgram } from '../../base/remote-program.ts';
import type { Link, Node, Topology } from '../../model/cluster/topology.ts';
import type { ToxicServers } from '../docker/link-control.ts';
import { answersToxic } from '../docker/links.ts';
import type { ToxicBody } from '../docker/proxies.ts';
import {
  type Addresses,
  getProxyPort,
  listAddresses,
  matchLink,
  type NodeNetworks,
} from './node-networks.ts';

export interface AttachedProxies extends ToxicServers {
  /**
   * Puts the proxies in front of all nodes that run. That resets their connections, unless the proxies are
   * there already.
   */
  open(): Promise<void>;
  /**
   * The same after a restart, which gives a node a new network, and perhaps a new address. Does nothing
   * before `open`.
   */
  renew(): Promise<void>;
  /** Removes the proxies, which resets their connections. */
  close(): Promise<void>;
  /** The types of the toxics, by link. */
  damaged(): Map<string, string>;
}

export function attachProxies(networks: NodeNetworks, topology: Topology): AttachedProxies {
  const interceptors = new Map<string, { interceptor: Interceptor; isFor: string }>();
  /** By link and name. A new interceptor gets them again. */
  const toxics = new Map(topology.links.map(({ name }) => [name, new Map<string, ToxicBody>()]));
  const pathOf = (link: string) => `/proxies/${encodeURIComponent(link)}/toxics`;
  const interceptorOf = (link: string) =>
    interceptors.get(topology.links.find(({ name }) => name === link)!.destination)?.interceptor;
  /** A dead node keeps its last addresses, so that its death resets no other connection. */
  const addresses = new Map<string, readonly string[]>();

  const update = async (node: Node) => {
    const network = await networks.identify(node.name);
    if (network === undefined) return;
    const links = topology.links.filter(({ destination, port }) => destination === node.name && port > 0);
    const wanted = describeInterception(links, topology, addresses);
    const isFor = JSON.stringify([network, wanted]);
    const known = interceptors.get(node.name);
    if (known?.isFor === isFor && !known.interceptor.hasEnded()) return;
    interceptors.delete(node.name);
    await known?.interceptor.end();
    const interceptor = createInterceptor(await networks.start(node.name, ['intercept']), node.name);
    await interceptor.call('POST', '/intercept', wanted);
    for (const { name } of links) {
      for (const toxic of toxics.get(name)!.values()) await interceptor.call('POST', pathOf(name), toxic);
    }
    interceptors.set(node.name, { interceptor, isFor });
  };
  const updateAll = async () => {
    for (const [node, own] of await listAddresses(networks, topology.nodes)) {
      if (own.length > 0 || !addresses.has(node)) addresses.set(node, own);
    }
    await allSettledOrThrow(topology.nodes.map(update));
  };
  let updating: Promise<void> | undefined;
  const open = () => {
    updating = (updating ?? Promise.resolve()).catch(() => {}).then(updateAll);
    return updating;
  };
  /** The links of one fault share a look at the nodes. */
  let opening: Promise<void> | undefined;

  return {
    open,
    renew: async () => updating && (await open()),
    async close() {
      await updating?.catch(() => {});
      updating = undefined;
      await Promise.allSettled([...interceptors.values()].map(({ interceptor }) => interceptor.end()));
      interceptors.clear();
    },
    nameServer: ({ destination }) => destination,
    async addToxic(link, toxic) {
      opening ??= open().finally(() => {
        opening = undefined;
      });
      await opening;
      await interceptorOf(link)?.call('POST', pathOf(link), toxic);
      toxics.get(link)!.set(toxic.name, toxic);
    },
    async removeToxic(link, name) {
      await updating?.catch(() => {});
      const interceptor = interceptorOf(link);
      if (toxics.get(link)!.has(name) && interceptor?.hasEnded() === false)
        await interceptor.call('DELETE', `${pathOf(link)}/${name}`);
      toxics.get(link)!.delete(name);
    },
    async readToxic(link, name) {
      const toxic = await interceptorOf(link)?.call('GET', `${pathOf(link)}/${name}`);
      return (toxic as { attributes: unknown } | undefined)?.attributes;
    },
    damaged: () =>
      new Map(
        [...toxics].flatMap(([link, own]) => {
          const types = [...own.values()].filter(({ name }) => name !== answersToxic).map(({ type }) => type);
          return types.length === 0 ? [] : [[link, types.join(', ')]];
        }),
      ),
  };
}

/**
 * New connections are redirected, so only older ones still arrive at the node's own port. These are reset.
 * Their answers must pass: a follower that waits for one sends nothing, and would never learn of the reset.
 */
function describeInterception(links: readonly Link[], topology: Topology, addresses: Addresses) {
  return {
    links: links.map((link) => ({
      name: link.name,
      listen: getProxyPort(topology, link),
      port: link.port,
      addresses: addresses.get(link.destination),
      waits: link.service === 'zookeeper-peer',
    })),
    rules: links.flatMap((link) =>
      matchLink(link, link.port, addresses).flatMap((requests) => [
        `arrival redirect=${getProxyPort(topology, link)} ${requests}`,
        `input reject ${requests}`,
      ]),
    ),
  };
}

/**
 * Toxiproxy in the network of one node (compose/fault-tools/node-host/intercept.go). It ends with this
 * process.
 */

export interface Interceptor extends Pick<RemoteProgram, 'hasEnded' | 'end'> {
  /**
   * Sends a request to Toxiproxy's API.
   * @throws EnvironmentError with the status code
   */
  call(method: string, path: string, body?: unknown): Promise<unknown>;
}

/** Toxiproxy's own limit for a request is 25 s. */
const answersWithinMs = 30_000;

/** @param program runs the command `intercept` in the network of the node */
function createInterceptor(program: RemoteProgram, node: string): Interceptor {
  const pending = new Map<number, PromiseWithResolvers<unknown>>();
  let lastId = 0;
  const createError = (reason: string) =>
    new EnvironmentError(`Toxiproxy in the network of ${node}: ${reason}`);
  program.onLine((line) => {
    const { id, status, body } = JSON.parse(line) as { id: number; status: number; body: string };
    if (status < 300) pending.get(id)?.resolve(body === '' ? undefined : JSON.parse(body));
    else pending.get(id)?.reject(createError(`status code ${status}, ${body.trim()}`));
    pending.delete(id);
  });
  const failure = program.ended.then((lastError) => createError(lastError || 'its container has exited'));
  void failure.then((error) => {
    for (const { reject } of pending.values()) reject(error);
  });
  return {
    async call(method, path, body = null) {
      if (program.hasEnded()) throw await failure;
      const answer = Promise.withResolvers<unknown>();
      pending.set(++lastId, answer);
      program.send(JSON.stringify({ id: lastId, method, path, body }));
      const limit = AbortSignal.timeout(answersWithinMs);
      return await unlessAborted(answer.promise, limit).catch((error: unknown) => {
        throw limit.aborted ? createError(`no response within ${answersWithinMs / 1_000} s`) : error;
      });
    },
    hasEnded: program.hasEnded,
    end: program.end,
  };
}
