/** A setup from the team's own files. They are not copied, so that later runs see every edit. */

import { statSync } from 'node:fs';
import { relative } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { readTeamFiles, type TeamFile } from '../../kafka/access/team-files.ts';
import { findProtocol, findSecurity, listProtocols } from '../../kafka/setup/broker-security.ts';
import { readSetup, type SetupFiles, type SetupPaths } from '../../kafka/setup/read-setup.ts';
import { findRealNodes } from '../../kafka/setup/real-nodes.ts';
import { defaultKafkaVersion, type Mode } from '../../model/cluster/mode.ts';
import { formatClient, listClientPaths, parseClients } from '../../model/cluster/team-client.ts';
import { readTeamClients } from '../../session/options/client-config.ts';
import { isOfOtherMode } from '../../session/team-cluster.ts';
import type { FoundSetup, Original } from './original.ts';
import { isOutsideRepository } from './repository.ts';

/** @throws UsageError for a file that `run` could not read */
export function referToFiles(sources: SetupPaths, say: Say): FoundSetup {
  const { brokerConfig, topics, clientConfig } = sources;
  const files = readSetup(sources, say);
  readTeamClients(sources, say);
  const client = referToClients(sources.client);
  const paths = {
    brokerConfig: refer(brokerConfig),
    topics: refer(topics),
    clientConfig: refer(clientConfig),
  };
  const notes = [paths.brokerConfig, paths.topics, ...listClientPaths({ ...paths, client })]
    .filter((path) => path !== undefined && isOutsideRepository(path))
    .map(
      (path) =>
        `${path} is outside your project. Make sure that your colleagues and your CI job have it, too.`,
    );
  const original = describeOriginal(files, readTeamFiles(sources));
  const { cluster, managed } = files.brokerConfig ?? {};
  if (cluster !== undefined)
    notes.push(`Strimzi's resources do not list the racks. If you have several, set "zones".`);
  if (managed !== undefined && original.racks === undefined)
    notes.push(
      `${paths.brokerConfig} does not list the availability zones. To test the loss of one, set "zones".`,
    );
  const brokerSettings = files.brokerConfig?.settings;
  return {
    original,
    brokerSettings,
    client,
    clientConfig,
    paths,
    files: [],
    notes,
    setup: files,
  };
}

export const referToClients = (text: string | undefined): string | undefined =>
  text &&
  parseClients(text)
    .map((client) => formatClient({ ...client, config: refer(client.config) }))
    .join();

function refer(path: string | undefined): string | undefined {
  if (path === undefined) return undefined;
  if (statSync(path).isFile()) return relative('', path);
  throw new UsageError(
    `${path} is not a regular file, so later runs cannot read it; save it as a file first`,
  );
}

function describeOriginal(files: SetupFiles, clientFiles: readonly TeamFile[]): Original {
  const { brokerConfig, topics = [], internalTopics = [] } = files;
  const settings = brokerConfig?.settings ?? {};
  const { otherService, version, mode, brokers, voters, racks = {} } = findRealNodes(files);
  const mostReplicas = [...topics, ...internalTopics].reduce(
    (most, { replicationFactor }) => Math.max(most, replicationFactor),
    Number(settings['default.replication.factor']) || 1,
  );
  const { zones = 0 } = brokerConfig?.managed ?? {};
  const knownRacks = zones > 0 ? Array.from({ length: zones }, (_, zone) => `${zone}`) : Object.values(racks);
  const protocolVersion = settings['inter.broker.protocol.version']?.match(/^\d+\.\d+/)?.[0];
  const keys = [settings, ...[...topics, ...internalTopics].map(({ config }) => config)].flatMap(Object.keys);
  const hasKeysOfOtherThan = (other: Mode): boolean => keys.some((key) => isOfOtherMode(key, other));
  const likelyMode = hasKeysOfOtherThan('kraft') && !hasKeysOfOtherThan('zk') ? 'zk' : undefined;
  // KRaft ignores both settings, but Kafka 4.0 has removed them.
  const isBeforeKafka4 = protocolVersion || keys.some((key) => key.endsWith('message.format.version'));
  const ofClients =
    listProtocols(settings).length === 0 ? clientFiles.map(readClientSecurity).find(Boolean) : undefined;
  return {
    otherService,
    version,
    likelyVersion:
      ((mode ?? likelyMode) === 'zk' && protocolVersion) ||
      (isBeforeKafka4 ? defaultKafkaVersion : undefined),
    likelyMode,
    mode,
    brokers: brokers ?? (mode === 'kraft-combined' && voters ? Math.max(voters, mostReplicas) : undefined),
    voters,
    mostReplicas,
    racks: knownRacks.length > 0 ? knownRacks : settings['broker.rack'] ? 'unknown' : undefined,
    security: ofClients ?? findSecurity(settings) ?? findProtocol(settings),
  };
}

/** @returns undefined for PLAINTEXT, and for a variable that only the application can resolve */
function readClientSecurity({ names, get }: TeamFile): string | undefined {
  const read = (pattern: RegExp): string | undefined => {
    const name = names.find((each) => pattern.test(each));
    try {
      return name && get(name)?.trim().toUpperCase();
    } catch {
      return undefined;
    }
  };
  const [protocol = '', mechanism] = [read(/security\.protocol$/), read(/sasl\.mechanisms?$/)];
  if (!/^(SSL|SASL_SSL|SASL_PLAINTEXT)$/.test(protocol)) return undefined;
  return protocol !== 'SSL' && /^[\w-]+$/.test(mechanism ?? '') ? `${protocol}:${mechanism}` : protocol;
}
