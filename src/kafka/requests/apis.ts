/**
 * The requests that kafka-chaos sends. Each is sent in a version that the broker at the other end of the
 * connection offers.
 */

import type { Connection } from '@platformatic/kafka';
import type * as Codecs from '@platformatic/kafka/apis';
import { defer } from '../../base/defer.ts';
import { joinWithOr } from '../../base/text/words.ts';
import { electLeadersV2 } from './elect-leaders.ts';
import { listFencedBrokersV2 } from './fenced-brokers.ts';
import { codecs, platformatic } from './libraries.ts';
import { listGroupsV1, offsetFetchV3, offsetFetchV5 } from './old-group-requests.ts';
import { rawFetchV4, rawFetchV11, rawFetchV13 } from './raw-fetch.ts';
import { rawProduceV3, rawProduceV7 } from './raw-produce.ts';
import { describeShareGroupOffsetsV1 } from './share-offsets.ts';
import { streamsGroupDescribeV0 } from './streams-groups.ts';

/** The declarations that the compiler writes for this file need a name for the types of the table. */
const kafka: typeof Codecs = codecs;

/**
 * The versions that kafka-chaos speaks, the best first. An older version takes the same arguments, and its
 * response has a placeholder for each field that it lacks. A broker offers a range of versions, so only those
 * are listed that add something that kafka-chaos uses.
 */
const apis = defer(() => ({
  // 7 allows topics with zstd.
  Produce: [kafka.produceV9, kafka.produceV7, kafka.produceV3],
  ProduceBatch: [rawProduceV7, rawProduceV3],
  Fetch: [rawFetchV13, rawFetchV11, rawFetchV4],
  // 4 has leader epochs. From 5 on, a new leader says so while its high watermark is behind.
  // 8 has the start of the local log.
  ListOffsets: [
    kafka.listOffsetsV8,
    kafka.listOffsetsV7,
    kafka.listOffsetsV5,
    kafka.listOffsetsV4,
    kafka.listOffsetsV2,
  ],
  // 10 has topic ids, 8 permissions, and 7 leader epochs. Before 4, asking for a topic can create it.
  Metadata: [kafka.metadataV12, kafka.metadataV10, kafka.metadataV8, kafka.metadataV7, kafka.metadataV4],
  OffsetForLeaderEpoch: [kafka.offsetForLeaderEpochV4, kafka.offsetForLeaderEpochV3],
  // 4 also lists the features whose level is 0.
  ApiVersions: [kafka.apiVersionsV4, kafka.apiVersionsV3],

  // FindCoordinator 2, LeaveGroup 2 and OffsetFetch 5 add nothing, but MSK Serverless has no older versions.
  FindCoordinator: [kafka.findCoordinatorV4, kafka.findCoordinatorV1, kafka.findCoordinatorV2],
  ListGroups: [kafka.listGroupsV4, listGroupsV1],
  DescribeGroups: [kafka.describeGroupsV5, kafka.describeGroupsV1],
  ConsumerGroupDescribe: [kafka.consumerGroupDescribeV0],
  StreamsGroupDescribe: [streamsGroupDescribeV0],
  DeleteGroups: [kafka.deleteGroupsV2, kafka.deleteGroupsV0],
  // 1 and 2 take only one member.
  LeaveGroup: [kafka.leaveGroupV5, kafka.leaveGroupV1, kafka.leaveGroupV2],
  OffsetCommit: [kafka.offsetCommitV8, kafka.offsetCommitV3],
  OffsetFetch: [kafka.offsetFetchV8, offsetFetchV3, offsetFetchV5],
  DescribeShareGroupOffsets: [describeShareGroupOffsetsV1],
  InitProducerId: [kafka.initProducerIdV4],
  AddPartitionsToTxn: [kafka.addPartitionsToTxnV3],
  EndTxn: [kafka.endTxnV3],
  ListTransactions: [kafka.listTransactionsV0],
  DescribeTransactions: [kafka.describeTransactionsV0],
  DescribeProducers: [kafka.describeProducersV0],

  CreateTopics: [kafka.createTopicsV7, kafka.createTopicsV2],
  DeleteTopics: [kafka.deleteTopicsV6, kafka.deleteTopicsV1],
  DeleteRecords: [kafka.deleteRecordsV2, kafka.deleteRecordsV0],
  CreatePartitions: [kafka.createPartitionsV3, kafka.createPartitionsV0],
  DescribeConfigs: [kafka.describeConfigsV4, kafka.describeConfigsV1],
  IncrementalAlterConfigs: [kafka.incrementalAlterConfigsV1],
  ListPartitionReassignments: [kafka.listPartitionReassignmentsV0],
  AlterPartitionReassignments: [kafka.alterPartitionReassignmentsV0],
  ElectLeaders: [electLeadersV2],

  DescribeAcls: [kafka.describeAclsV3, kafka.describeAclsV1],
  CreateAcls: [kafka.createAclsV3, kafka.createAclsV1],
  DeleteAcls: [kafka.deleteAclsV3, kafka.deleteAclsV1],
  DescribeClientQuotas: [kafka.describeClientQuotasV1, kafka.describeClientQuotasV0],
  AlterClientQuotas: [kafka.alterClientQuotasV1],
  DescribeUserScramCredentials: [kafka.describeUserScramCredentialsV0],
  AlterUserScramCredentials: [kafka.alterUserScramCredentialsV0],

  // 4 has the free space.
  DescribeLogDirs: [kafka.describeLogDirsV4, kafka.describeLogDirsV1],
  DescribeCluster: [kafka.describeClusterV0],
  ListFencedBrokers: [listFencedBrokersV2],
  // 2 has the addresses of the voters.
  DescribeQuorum: [kafka.describeQuorumV2, kafka.describeQuorumV0],
  UnregisterBroker: [kafka.unregisterBrokerV0],
  UpdateFeatures: [kafka.updateFeaturesV1],
}));

export type ApiName = keyof typeof apis;
type Send<Name extends ApiName> = (typeof apis)[Name][0]['api']['async'];
export type ArgumentsOf<Name extends ApiName> =
  Parameters<Send<Name>> extends [Connection, ...infer Arguments] ? Arguments : never;
export type ResponseOf<Name extends ApiName> = Awaited<ReturnType<Send<Name>>>;

interface Api<Name extends ApiName> {
  key: number;
  version: number;
  async(connection: Connection, ...args: ArgumentsOf<Name>): Promise<ResponseOf<Name>>;
}

/** The versions of each request that a broker accepts. */
export type Offer = readonly { apiKey: number; minVersion: number; maxVersion: number }[];

/**
 * A restart can change the version of a broker. It also ends all connections, so an offer is valid as long as
 * its connection.
 */
const offers = new WeakMap<Connection, Promise<Offer>>();

/** Asks the broker once for each connection, with the version of ApiVersions that Kafka always answers. */
export function fetchOffer(connection: Connection): Promise<Offer> {
  if (offers.has(connection)) return offers.get(connection)!;
  const offer = kafka.apiVersionsV0.api
    .async(connection, '', '')
    .catch((error: unknown) => {
      // MSK Serverless lists only versions 2 and 3.
      if (!(error instanceof platformatic.ResponseError) || error.response?.errorCode !== unsupportedVersion)
        throw error;
      return kafka.apiVersionsV2.api.async(connection, '', '');
    })
    .then(({ apiKeys }) => apiKeys);
  offers.set(connection, offer);
  // The connection can outlive a timeout.
  offer.catch(() => offers.delete(connection));
  return offer;
}

/**
 * Saves a connection the question, if its broker has answered it on another connection that is still open.
 */
export function assumeOffer(connection: Connection, offer: Offer): void {
  if (!offers.has(connection)) offers.set(connection, Promise.resolve(offer));
}

const listVersions = <Name extends ApiName>(name: Name) =>
  apis[name].map(({ api }) => api as unknown as Api<Name>);

/** @returns the best version that both sides speak; undefined if there is none */
export function findVersion<Name extends ApiName>(
  offer: Offer,
  name: Name,
  atMost = Infinity,
): Api<Name> | undefined {
  return listVersions(name).find(
    ({ key, version }) =>
      version <= atMost &&
      offer.some(
        ({ apiKey, minVersion, maxVersion }) =>
          apiKey === key && minVersion <= version && version <= maxVersion,
      ),
  );
}

export const isOffered = (offer: Offer, name: ApiName): boolean => findVersion(offer, name) !== undefined;

/** "Metadata requests", or "Metadata requests in version 4, 7 or 8" if the broker has only other versions. */
export function describeMissing(offer: Offer, name: ApiName): string {
  const spoken = listVersions(name);
  if (!offer.some(({ apiKey }) => apiKey === spoken[0]!.key)) return `${name} requests`;
  const versions = spoken
    .map(({ version }) => version)
    .sort((a, b) => a - b)
    .map(String);
  return `${name} requests in version ${joinWithOr(versions)}`;
}

const unsupportedVersion = 35;

/**
 * @throws ResponseError with UNSUPPORTED_VERSION if there is no common version. A broker would log an error
 *   and close the connection.
 */
export async function chooseVersion<Name extends ApiName>(
  connection: Connection,
  name: Name,
  atMost?: number,
): Promise<Api<Name>> {
  const offer = await fetchOffer(connection);
  const api = findVersion(offer, name, atMost);
  if (api !== undefined) return api;
  throw createUnsupportedError(name, describeMissing(offer, name));
}

/** @param missing such as "Metadata requests" */
export function createUnsupportedError(name: ApiName, missing: string): Error {
  const { key, version } = listVersions(name)[0]!;
  const message = `the broker does not support ${missing}`;
  const error = new platformatic.ResponseError(
    key,
    version,
    { '/': [unsupportedVersion, message] },
    undefined,
  );
  return Object.assign(error, { message });
}

/** @throws ResponseError if the response has an error, or the broker does not offer the request */
export async function sendRequest<Name extends ApiName>(
  connection: Connection,
  name: Name,
  ...args: ArgumentsOf<Name>
): Promise<ResponseOf<Name>> {
  const api = await chooseVersion(connection, name);
  return await api.async(connection, ...args);
}
