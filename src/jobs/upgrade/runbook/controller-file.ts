/** controller.properties for the new controllers of a migration. */

import { findInterBrokerListener } from '../../../model/cluster/listeners.ts';
import { topicDefaultKeys } from '../../../model/cluster/settings.ts';
import type { Properties } from '../model/edit.ts';
import type { UpgradeRequest } from '../model/upgrade-json.ts';
import { addSuperUsers, migrationKey, replaceAuthorizer } from './broker-file.ts';
import { type ControllerListener, getPrefix } from './controller-listener.ts';
import { formatLines, selectKeys } from './properties.ts';
import { readControllerSettings } from './stored-settings.ts';
import { inFile } from './variables.ts';

/** By the comment above them. */
export type SettingGroups = Readonly<Record<string, Properties>>;

/** A subdirectory can be moved aside even if METADATA_DIR is a mount point. Also valid in a shell. */
export const metadataLog = `${inFile('METADATA_DIR')}/current`;

/** What any connection of a node can need. */
const securityKeys = /^(ssl|sasl|config\.providers|security\.providers)\b/;

/** @param brokers their file before the migration */
export function describeControllerFile(
  brokers: Properties,
  { name, settings, keyStore, user }: ControllerListener,
  request: UpgradeRequest,
): SettingGroups {
  const interBroker = findInterBrokerListener(brokers);
  const authorizer = selectKeys(brokers, (key) => key === 'authorizer.class.name');
  const hasAuthorizer = Boolean(brokers['authorizer.class.name']);
  const shared = readControllerSettings(request);
  const groups = {
    'The controller and its quorum': {
      'process.roles': 'controller',
      'node.id': inFile('NODE_ID'),
      'controller.quorum.voters': inFile('VOTERS'),
      'log.dirs': metadataLog,
      listeners: `${name}://${inFile('CONTROLLER_ADDRESS')}`,
      ...settings,
      ...keyStore,
    },
    'ZooKeeper, until the migration is finalized': {
      [migrationKey]: 'true',
      ...selectKeys(brokers, (key) => key.startsWith('zookeeper.')),
    },
    'Connections to the brokers': {
      'inter.broker.listener.name': interBroker.name,
      ...selectKeys(brokers, (key) => securityKeys.test(key) || key.startsWith(getPrefix(interBroker.name))),
    },
    "The brokers' settings that now take effect on the controllers": {
      ...(request.configuration?.file ? shared : askForTopicDefaults()),
      ...selectKeys(brokers, (key) => key in shared || topicDefaultKeys.includes(key)),
      ...authorizer,
      ...replaceAuthorizer(brokers),
      ...(hasAuthorizer && user && addSuperUsers(brokers, `User:${user}`)),
    },
    'As in the rehearsal (--set)': request.configuration?.settings?.controllers ?? {},
  };
  return removeRepeatedKeys(groups);
}

const askForTopicDefaults = (): Properties =>
  Object.fromEntries(topicDefaultKeys.map((key) => [key, `<your ${key}>`]));

/** Kafka uses the last value of a key. */
function removeRepeatedKeys(groups: SettingGroups): SettingGroups {
  const entries = Object.entries(groups).map(([comment, settings], index, all) => {
    const later = all.slice(index + 1);
    return [comment, selectKeys(settings, (key) => !later.some(([, others]) => key in others))];
  });
  return Object.fromEntries(entries);
}

export const formatGroups = (groups: SettingGroups): string[] =>
  Object.entries(groups)
    .flatMap(([comment, settings]) => {
      const lines = formatLines(settings);
      return lines.length === 0 ? [] : ['', `# ${comment}`, ...lines];
    })
    .slice(1);
