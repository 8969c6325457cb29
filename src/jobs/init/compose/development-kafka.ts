/** Reads the version and the mode of the Kafka in a Compose project. */

import { nameFiles } from '../../../features/service/compose/files.ts';
import type { FoundProject } from '../../../features/service/compose/find-project.ts';
import { getSetting, isZooKeeper, listBrokers } from '../../../kafka/setup/compose/kafka-services.ts';
import { compareVersions, getRelease, translateConfluentVersion } from '../../../model/cluster/mode.ts';
import type { DevelopmentKafka } from '../original.ts';

/** The tags of other images, such as debezium/kafka, are not Kafka versions. */
const kafkaTag =
  /(?:^|\/)(?:(?:apache|bitnami\w*|ubuntu)\/kafka(?:-native)?:|wurstmeister\/kafka:2\.1\d-|strimzi\/kafka:.*-kafka-)(\d+\.\d+(?:\.\d+)?)/;
const confluentTag = /(?:^|\/)(?:cp-(?:enterprise-)?kafka|cp-server|confluent-local):(\d+)\.(\d+)/;
const kraftByDefault = /(^|\/)(apache\/kafka|confluent-local)\b/;

/** @returns undefined if the project has no broker */
export function describeDevelopmentKafka({ file, model }: FoundProject): DevelopmentKafka | undefined {
  const [, broker] = listBrokers(model)[0] ?? [];
  if (broker === undefined) return undefined;
  const { image = '' } = broker;
  const version = readVersion(image);
  const found = { file: nameFiles(file), version };
  // Development brokers are also controllers to save memory, so their roles are not copied.
  if (getSetting(broker, 'PROCESS_ROLES') || compareVersions(version ?? '0', '4.0') >= 0)
    return { ...found, mode: 'kraft' };
  const namesZooKeeper = Object.entries(model.services).some(
    ([name, service]) => isZooKeeper(service) && JSON.stringify(broker).includes(name),
  );
  if (getSetting(broker, 'ZOOKEEPER_CONNECT') || namesZooKeeper) return { ...found, mode: 'zk' };
  return { ...found, mode: kraftByDefault.test(image) ? 'kraft' : undefined };
}

function readVersion(image: string): string | undefined {
  const [, major = 0, minor = 0] = confluentTag.exec(image)?.map(Number) ?? [];
  if (major >= 7) return getRelease(translateConfluentVersion(`${major}.${minor}`));
  // Confluent Platform 5.0 has Kafka 2.0, and 6.0 has Kafka 2.6.
  if (major >= 5) return `2.${major === 6 ? minor + 6 : minor}`;
  return kafkaTag.exec(image)?.[1];
}
