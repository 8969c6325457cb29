/** Finds the brokers behind an address, with requests that need no permission. */
import { EnvironmentError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { openAdmin } from '../../kafka/requests/admin.ts';
import { fetchOffer, type Offer } from '../../kafka/requests/apis.ts';
import { findOtherService, findRelease, hasQuorum } from '../../kafka/requests/kafka-version.ts';
import { requireSupported } from '../../kafka/requests/needed-requests.ts';
import { fetchQuorum } from '../../kafka/requests/quorum.ts';
import { fetchMetadata, formatServer, ifAllowed } from '../../kafka/requests/request.ts';
import type { Access } from '../../model/cluster/access.ts';
import type { Node, Topology } from '../../model/cluster/topology.ts';
import { type BrokerAddress, nameBroker } from '../../model/cluster/watched.ts';
import { findListeningAddress, waitUntilStarted } from './wait-for-start.ts';

export interface FoundCluster {
  id: string;
  /** Such as 3.9, or `unknownRelease`. */
  release: string;
  /** Such as Redpanda. */
  otherService?: string | undefined;
  /** The requests of the first broker that answered. */
  offer: Offer;
  /** It has controllers only if the login may describe them. */
  topology: Topology;
  brokers: (BrokerAddress & { rack: string | null })[];
  /** Through all brokers, and then through the addresses of the user, which may outlive them. */
  access: Access;
  /** Those that the user gave. */
  addresses: string[];
}

/**
 * @param addresses one `host:port`, or several as in `bootstrap.servers`
 * @throws UsageError or EnvironmentError with one sentence
 */
export async function findClusterWith(
  addresses: string,
  security: Omit<Access, 'bootstrapServers'>,
  say: Say,
): Promise<FoundCluster> {
  // People copy `PLAINTEXT://localhost:9092` from `advertised.listeners`.
  const given = addresses.split(',').map((each) => each.trim().replace(/^\w+:\/\//, ''));
  const first = await findListeningAddress(given, security, say);
  await using admin = openAdmin({ ...security, bootstrapServers: [first] }, 'kafka-chaos');
  const { connections } = admin;
  const offer = await connections.sendToAny(fetchOffer);
  requireSupported(offer, 'probe', 'which kafka-chaos needs to measure outages');
  await waitUntilStarted(admin, hasQuorum(offer), say);
  const metadata = await connections.sendToAny((connection) => fetchMetadata(connection, []));
  const brokers = metadata.brokers
    .map((each) => ({ id: each.nodeId, server: formatServer(each), rack: each.rack ?? null }))
    .sort((a, b) => a.id - b.id);
  if (brokers.length === 0)
    throw new EnvironmentError(`${first} does not list any brokers yet; try again shortly`);
  await Promise.all(
    brokers.map(({ id, server }) =>
      connections.send(server, fetchOffer).catch((cause) => {
        const message = `broker ${id} does not respond at ${server}, the address that the bootstrap server ${first} returned for this broker (advertised.listeners)`;
        throw new EnvironmentError(message, { cause });
      }),
    ),
  );
  const quorum = hasQuorum(offer) ? await ifAllowed(fetchQuorum(connections)) : undefined;
  const voters = (quorum?.voters ?? []).map(({ id }) => id);
  const nodes = listNodes(brokers, voters);
  const areCombined = nodes.every(({ roles }) => roles.length === 2);
  const mode = !hasQuorum(offer) ? 'zk' : areCombined ? 'kraft-combined' : 'kraft';
  const bootstrapServers = [...new Set([...brokers.map(({ server }) => server), ...given])];
  const access = { ...security, bootstrapServers };
  const otherService = findOtherService(metadata);
  return {
    id: metadata.clusterId ?? '',
    release: findRelease(offer, otherService),
    otherService,
    offer,
    topology: { mode, nodes, links: [] },
    brokers,
    access,
    addresses: given,
  };
}

function listNodes(brokers: FoundCluster['brokers'], voters: readonly number[]): Node[] {
  const ofBrokers = brokers.map(
    ({ id, rack }): Node => ({
      name: nameBroker(id),
      id,
      roles: voters.includes(id) ? ['broker', 'controller'] : ['broker'],
      ...(rack !== null && { rack }),
    }),
  );
  const others = voters.filter((id) => !brokers.some((broker) => broker.id === id));
  return [
    ...ofBrokers,
    ...others.map((id): Node => ({ name: `controller-${id}`, id, roles: ['controller'] })),
  ];
}
