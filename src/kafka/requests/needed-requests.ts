/**
 * The requests that the parts of a watch need. Old releases, and other services that speak Kafka's protocol,
 * lack some of them.
 */
import { UsageError } from '../../base/errors.ts';
import { type ApiName, describeMissing, findVersion, isOffered, type Offer } from './apis.ts';

const needs = {
  probe: ['Metadata', 'Produce', 'Fetch', 'ListOffsets'],
  newTopic: ['CreateTopics', 'DeleteTopics'],
  /** kafkajs also sends JoinGroup, SyncGroup and Heartbeat, without which nobody offers LeaveGroup. */
  ownGroup: ['FindCoordinator', 'LeaveGroup', 'OffsetCommit', 'OffsetFetch'],
  groups: ['FindCoordinator', 'ListGroups', 'DescribeGroups', 'OffsetFetch'],
  acls: ['DescribeAcls'],
  leaderEpochs: ['OffsetForLeaderEpoch'],
} as const satisfies Record<string, readonly ApiName[]>;

type Part = keyof typeof needs;

/** kafkajs has no newer version, and sends this one even if the broker does not offer it. */
const offsetFetchOfKafkajs = 4;

/**
 * @returns such as "the brokers do not support ListGroups requests"; undefined if they have all that the part
 *   needs
 */
export function explainUnsupported(offer: Offer, part: Part): string | undefined {
  const missing = needs[part].find((name) => !isOffered(offer, name));
  if (missing !== undefined) return `the brokers do not support ${describeMissing(offer, missing)}`;
  const { key } = findVersion(offer, 'OffsetFetch') ?? {};
  const isTooNew = offer.some(
    ({ apiKey, minVersion }) => apiKey === key && minVersion > offsetFetchOfKafkajs,
  );
  if (part === 'ownGroup' && isTooNew)
    return 'the brokers do not support the OffsetFetch requests of kafkajs';
  const lacksEpochs = part === 'leaderEpochs' && (findVersion(offer, 'ListOffsets')?.version ?? 0) < 4;
  return lacksEpochs ? 'the brokers do not report leader epochs' : undefined;
}

/** @param consequence completes the sentence @throws UsageError that names the missing request */
export function requireSupported(offer: Offer, part: Part, consequence: string): void {
  const reason = explainUnsupported(offer, part);
  if (reason !== undefined) throw new UsageError(`${reason}, ${consequence}`);
}
