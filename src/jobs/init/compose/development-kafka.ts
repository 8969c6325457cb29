/** Reads the version and the mode of the Kafka in a Compose project. */

import { nameFiles } from '../../../features/service/compose/files.ts';
import type { FoundProject } from '../../../features/service/compose/find-project.ts';
import { getSetting, isZooKeeper, listBrokers } from '../../../kafka/setup/compose/kafka-services.ts';
import { findImageVersion } from '../../../kafka/setup/images.ts';
import { compareVersions } from '../../../model/cluster/mode.ts';
import type { DevelopmentKafka } from '../original.ts';

const kraftByDefault = /(^|\/)(apache\/kafka|confluent-local)\b/;

/** @returns undefined if the project has no broker */
export function describeDevelopmentKafka({ file, model }: FoundProject): DevelopmentKafka | undefined {
  const [, broker] = listBrokers(model)[0] ?? [];
  if (broker === undefined) return undefined;
  const { image = '' } = broker;
  const version = findImageVersion(image);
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
