/** The features of a KRaft cluster, such as `metadata.version`, and their upgrade. */
import { EnvironmentError } from '../../base/errors.ts';
import { waitUntil } from '../../base/promises.ts';
import { sendRequest } from './apis.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { ifOffered, requestTimeoutMs, retryRequest, sendTo } from './request.ts';

export type Features = ReadonlyMap<string, number>;

const upgradedWithinMs = 30_000;
/** The upgrade type UPGRADE of UpdateFeatures. */
const upgrade = 1;

/**
 * kraft.version is for dynamic voters. With static voters an upgrade that includes it fails (KAFKA-21426).
 */
const excluded = new Set(['kraft.version']);

const fetchVersions = (connections: BrokerConnections) =>
  connections.sendToAny((connection) => sendRequest(connection, 'ApiVersions', 'kafka-chaos', '1'));

/** The finalized feature levels, as one broker knows them. Old releases have none. */
export async function fetchFeatures(connections: BrokerConnections): Promise<Features> {
  return toLevels((await ifOffered(fetchVersions(connections)))?.finalizedFeatures ?? []);
}

const toLevels = (finalized: readonly { name: string; maxVersionLevel: number }[]): Features =>
  new Map(finalized.map(({ name, maxVersionLevel }) => [name, maxVersionLevel]));

/**
 * The features below their default level, as UpdateFeatures expects them.
 * @param defaults without one, a feature gets its highest supported level
 */
async function findOutdated(connections: BrokerConnections, defaults: Features) {
  const { finalizedFeatures = [], supportedFeatures = [] } = await fetchVersions(connections);
  const levels = toLevels(finalizedFeatures);
  return supportedFeatures
    .map(({ name, maxVersion }) => ({ name, level: defaults.get(name) ?? maxVersion }))
    .filter(({ name, level }) => !excluded.has(name) && level > (levels.get(name) ?? 0))
    .map(({ name, level }) => ({ feature: name, maxVersionLevel: level, upgradeType: upgrade }) as const);
}

/**
 * Upgrades every feature to its default level, and waits until a broker reports it.
 * @param defaults the levels of a new cluster of this version: higher ones are previews
 * @returns the levels after the upgrade
 * @throws EnvironmentError if the cluster refuses, has no controller for a minute, or needs more than 30 s
 *   for the upgrade
 */
export async function upgradeFeatures(
  connections: BrokerConnections,
  defaults: Features = new Map(),
): Promise<Features> {
  // Kafka may have upgraded features although its response was lost, so each attempt looks which ones are
  // left.
  const wanted = await retryRequest('the features cannot be upgraded', async () => {
    const outdated = await findOutdated(connections, defaults);
    if (outdated.length > 0) {
      await sendTo(connections, 'controller', (connection) =>
        sendRequest(connection, 'UpdateFeatures', requestTimeoutMs, outdated, false),
      );
    }
    return outdated;
  });
  const findUpgraded = async () => {
    const now = await fetchFeatures(connections);
    return wanted.every(({ feature, maxVersionLevel }) => now.get(feature) === maxVersionLevel) && now;
  };
  const after = await waitUntil(findUpgraded, { atMostMs: upgradedWithinMs });
  if (after !== false) return after;
  throw new EnvironmentError(`the features were not upgraded within ${upgradedWithinMs / 1_000} s`);
}
