/**
 * Waits for the brokers of a cluster that is still starting: a watch that began without them would not
 * measure them.
 */

import { waitUntil } from '../../base/promises.ts';
import type { Say } from '../../base/say.ts';
import { pluralize, shortenList } from '../../base/text/words.ts';
import type { Admin } from '../../kafka/requests/admin.ts';
import { describeConfig } from '../../kafka/requests/configuration.ts';
import { fetchClusterState } from '../../kafka/requests/partitions.ts';
import { fetchQuorum, findFetchingObservers } from '../../kafka/requests/quorum.ts';
import { ifAvailable } from '../../kafka/requests/request.ts';
import type { Access } from '../../model/cluster/access.ts';
import { nameBroker } from '../../model/cluster/watched.ts';
import { ClosedPortError, requireReachable } from './reach.ts';

/**
 * A broker that is down for good looks the same as one whose process has not started yet, so the watch begins
 * after this time.
 */
const atMostMs = 60_000;
/**
 * With as many brokers, the test topic gets all its replicas, and brokers that join later get a probe of
 * their own.
 */
const enoughBrokers = 3;

/**
 * Waits while the ports are open but their brokers do not listen yet, as right after `docker compose up`.
 * @returns the first address at which a broker responds
 * @throws UsageError or EnvironmentError with the reason why the first address cannot be used
 */
export async function findListeningAddress(
  addresses: readonly string[],
  security: Omit<Access, 'bootstrapServers'>,
  say: Say,
): Promise<string> {
  const reach = (server: string) =>
    requireReachable({ ...security, bootstrapServers: [server] }).then(() => server);
  let failure: Error | undefined;
  const attempt = () =>
    Promise.any(addresses.map(reach)).catch(({ errors: [error] }: AggregateError) => {
      // A router also closes a TLS connection for a server name that it does not know, and that mistake is
      // reported at once.
      if (!(error instanceof ClosedPortError) || security.tls !== undefined) throw error;
      if (failure === undefined)
        say(`the cluster seems to be starting: waiting up to ${atMostMs / 1_000} s for ${addresses[0]}`);
      failure = error;
      return undefined;
    });
  const address = await waitUntil(attempt, { atMostMs, pollMs: 1_000 });
  if (address === false) throw failure;
  return address;
}

export async function waitUntilStarted(admin: Admin, hasQuorum: boolean, say: Say): Promise<void> {
  let missing: string | undefined;
  const hasStarted = async () => {
    const found = await findMissing(admin, hasQuorum);
    if (found !== undefined && missing === undefined)
      say(`the cluster seems to be starting: waiting up to ${atMostMs / 1_000} s for ${found}`);
    missing = found;
    return found === undefined;
  };
  await waitUntil(hasStarted, { atMostMs, pollMs: 1_000 });
  if (missing !== undefined) say(`continuing without ${missing}`);
}

/** @returns the brokers that the cluster expects and does not have, as text; undefined if there are none */
async function findMissing(admin: Admin, hasQuorum: boolean): Promise<string | undefined> {
  const { brokers, partitions } = await admin.connections.sendToAny(fetchClusterState);
  if (brokers.size === 0) return 'its brokers';
  const quorum = hasQuorum ? await fetchQuorum(admin.connections).catch(() => undefined) : undefined;
  const voters = (quorum?.voters ?? []).map(({ id }) => id);
  const isSmall = brokers.size < enoughBrokers;
  const expected = new Set([
    // A broker reads the metadata log before it is unfenced.
    ...(quorum === undefined ? [] : findFetchingObservers(quorum)),
    ...(isSmall && voters.some((id) => brokers.has(id)) ? voters : []),
    ...(isSmall ? partitions.values().flatMap(({ replicas }) => replicas) : []),
  ]);
  const absent = [...expected.difference(brokers)].sort((a, b) => a - b);
  if (absent.length > 0) return shortenList(absent.map(nameBroker).join(', '));
  if (!isSmall || partitions.values().some(({ isInternal }) => isInternal)) return undefined;
  // A new cluster has no partitions yet, but cannot create its topic for offsets with fewer brokers than
  // this.
  const settings = await ifAvailable(describeConfig(admin, { broker: [...brokers.keys()][0]! }));
  const wanted = Number(settings?.get('offsets.topic.replication.factor')?.value ?? 0);
  return wanted > brokers.size ? pluralize(wanted - brokers.size, 'more broker') : undefined;
}
