/** Tells the software of a broker, and its version from the requests that it knows: no response has it. */

import { unknownRelease } from '../../model/cluster/mode.ts';
import type { Provider } from '../../model/cluster/provider.ts';
import { isOffered, type Offer } from './apis.ts';

/**
 * For each release, a request whose newest version is new in it. Read from the client libraries of all these
 * releases.
 */
const signs: readonly [release: string, apiKey: number, version: number][] = [
  ['4.4', 42, 3],
  ['4.3', 35, 5],
  ['4.2', 9, 10],
  ['4.1', 1, 18],
  ['4.0', 0, 12],
  ['3.9', 1, 17],
  ['3.8', 0, 11],
  ['3.7', 1, 16],
  ['3.6', 24, 4],
  ['3.5', 1, 15],
  // In KRaft mode, 3.4 looks the same.
  ['3.3', 29, 3],
  ['3.2', 11, 9],
  ['3.1', 1, 13],
  ['3.0', 2, 7],
  ['2.8', 0, 9],
  ['2.7', 1, 12],
  ['2.6', 16, 4],
  ['2.5', 11, 7],
  ['2.4', 0, 8],
];

const leaderAndIsr = 4;

/**
 * @param otherService the result of `findOtherService`
 * @returns the release, such as 3.9, or `unknownRelease`
 */
export function findRelease(offer: Offer, otherService?: string): string {
  const newest = new Map(offer.map(({ apiKey, maxVersion }) => [apiKey, maxVersion]));
  if (otherService !== undefined || !hasKafkaController(offer)) return unknownRelease;
  return signs.find(([, apiKey, version]) => (newest.get(apiKey) ?? -1) >= version)?.[0] ?? unknownRelease;
}

/** Apache Kafka offers LeaderAndIsr with ZooKeeper, and DescribeQuorum with KRaft. */
export const hasKafkaController = (offer: Offer): boolean =>
  offer.some(({ apiKey }) => apiKey === leaderAndIsr) || hasQuorum(offer);

/** Whether a broker belongs to a KRaft cluster: only there it knows DescribeQuorum. */
export const hasQuorum = (offer: Offer): boolean => isOffered(offer, 'DescribeQuorum');

interface Identity {
  clusterId?: string | null | undefined;
  /** Their advertised hosts, which also identify a service behind an alias for the bootstrap server. */
  brokers: readonly { host: string }[];
}

/** Recognizes services that speak Kafka's protocol, but do not run a release of Apache Kafka. */
const services: readonly { name: Provider; id?: RegExp; host?: RegExp }[] = [
  { name: 'Redpanda', id: /^redpanda\./ },
  { name: 'Azure Event Hubs', host: /\.servicebus\.(windows\.net|usgovcloudapi\.net|chinacloudapi\.cn)$/i },
  { name: 'Amazon MSK Serverless', host: /\.kafka-serverless\.[\w-]+\.amazonaws\.com$/i },
  { name: 'Confluent Cloud', host: /\.confluent\.cloud$/i },
];

/** @returns its name; undefined for Apache Kafka, and for a service that is not recognized */
export const findOtherService = ({ clusterId, brokers }: Identity): string | undefined =>
  services.find(({ id, host }) => id?.test(clusterId ?? '') || brokers.some((each) => host?.test(each.host)))
    ?.name;
