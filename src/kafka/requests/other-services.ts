/** Recognizes services that speak Kafka's protocol, but do not run a release of Apache Kafka. */

import type { Provider } from '../../model/cluster/provider.ts';

interface Identity {
  clusterId?: string | null | undefined;
  /** Their advertised hosts, which also identify a service behind an alias for the bootstrap server. */
  brokers: readonly { host: string }[];
}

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
