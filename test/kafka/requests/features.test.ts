import { NetworkError, ResponseError } from '@platformatic/kafka';
import { describe, expect, test } from 'vitest';
import type { BrokerConnections } from '../../../src/kafka/requests/broker-connections.ts';
import { fetchFeatures, upgradeFeatures } from '../../../src/kafka/requests/features.ts';
import { fakeConnection, fullOffer } from './fake-connection.ts';

const apiKeys = { metadata: 3, apiVersions: 18, updateFeatures: 57 };

interface Feature {
  /** The finalized level; missing if the feature is disabled. */
  level?: number;
  highest: number;
}

/** @param options.errorCode the response to updates */
function clusterOf(
  features: Record<string, Feature>,
  { hasVersion4 = true, errorCode = 0, lostResponses = 0 } = {},
) {
  const updates: { feature: string; maxVersionLevel: number }[] = [];
  const answer = (apiKey: number, version: number, created: unknown): unknown => {
    if (apiKey === apiKeys.metadata) {
      return { controllerId: 1, brokers: [{ nodeId: 1, host: 'b', port: 1 }], topics: [] };
    }
    if (apiKey === apiKeys.apiVersions) {
      if (version === 4 && !hasVersion4) return new NetworkError('no such version');
      const listed = Object.entries(features).filter(([, { level }]) => version === 4 || level !== undefined);
      return {
        supportedFeatures: listed.map(([name, { highest }]) => ({
          name,
          minVersion: 0,
          maxVersion: highest,
        })),
        finalizedFeatures: listed
          .filter(([, { level }]) => level !== undefined)
          .map(([name, { level }]) => ({ name, maxVersionLevel: level, minVersionLevel: 0 })),
      };
    }
    if (errorCode !== 0) return new ResponseError(apiKeys.updateFeatures, 1, { '/': [errorCode, null] }, {});
    for (const [name, feature] of Object.entries(features)) {
      if (String(created).includes(name)) updates.push({ feature: name, maxVersionLevel: feature.highest });
      if (name !== 'kraft.version') feature.level = feature.highest;
    }
    return lostResponses-- > 0 ? new NetworkError('the connection was closed') : { results: [] };
  };
  const connection = fakeConnection(
    {
      send(apiKey: number, version: number, create: () => { buffer: Buffer }, ...rest: unknown[]) {
        const done = rest.at(-1) as (error: unknown, answer?: unknown) => void;
        const response = answer(apiKey, version, apiKey === apiKeys.updateFeatures ? create().buffer : '');
        if (response instanceof Error) done(response);
        else done(null, response);
      },
    },
    fullOffer.map((each) =>
      hasVersion4 || each.apiKey !== apiKeys.apiVersions ? each : { ...each, maxVersion: 3 },
    ),
  );
  const connections: BrokerConnections = {
    send: (_, request) => request(connection),
    sendToAny: (request) => request(connection),
    close: async () => {},
  };
  return { connections, updates };
}

const upgraded = () => ({
  'metadata.version': { level: 21, highest: 30 },
  'group.version': { highest: 1 },
  'kraft.version': { level: 0, highest: 1 },
});

describe('cluster features', () => {
  test('are the finalized levels', async () => {
    const { connections } = clusterOf(upgraded());
    expect([...(await fetchFeatures(connections))]).toEqual([
      ['metadata.version', 21],
      ['kraft.version', 0],
    ]);
  });

  test('are upgraded to the highest supported level, except kraft.version', async () => {
    const { connections, updates } = clusterOf(upgraded());
    const after = await upgradeFeatures(connections);
    expect(Object.fromEntries(after)).toEqual({
      'metadata.version': 30,
      'group.version': 1,
      'kraft.version': 0,
    });
    expect(updates.map(({ feature }) => feature)).toEqual(['metadata.version', 'group.version']);
  });

  test('stay at their default level: previews are not switched on', async () => {
    const { connections, updates } = clusterOf({ ...upgraded(), 'share.version': { highest: 1 } });
    const defaults = new Map(
      Object.entries({ 'metadata.version': 30, 'group.version': 1, 'share.version': 0 }),
    );
    await upgradeFeatures(connections, defaults);
    expect(updates.map(({ feature }) => feature)).toEqual(['metadata.version', 'group.version']);
  });

  test('are upgraded on brokers without ApiVersions version 4', async () => {
    const { connections } = clusterOf(upgraded(), { hasVersion4: false });
    expect((await upgradeFeatures(connections)).get('metadata.version')).toBe(30);
  });

  test('are upgraded once if the response is lost', async () => {
    const { connections, updates } = clusterOf(
      { 'metadata.version': { level: 21, highest: 30 } },
      { lostResponses: 1 },
    );
    expect([...(await upgradeFeatures(connections))]).toEqual([['metadata.version', 30]]);
    expect(updates).toHaveLength(1);
  });

  test('are not updated at the highest level', async () => {
    const { connections, updates } = clusterOf({ 'metadata.version': { level: 30, highest: 30 } });
    expect([...(await upgradeFeatures(connections))]).toEqual([['metadata.version', 30]]);
    expect(updates).toEqual([]);
  });

  test("report Kafka's error if it refuses the upgrade", async () => {
    const featureUpdateFailed = 96;
    const { connections } = clusterOf(upgraded(), { errorCode: featureUpdateFailed });
    await expect(upgradeFeatures(connections)).rejects.toThrow(
      'the features cannot be upgraded: FEATURE_UPDATE_FAILED',
    );
  });
});
