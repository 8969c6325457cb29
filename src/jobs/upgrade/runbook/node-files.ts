import { findInterBrokerListener } from '../../../model/cluster/listeners.ts';
import { kraftAuthorizer, zooKeeperAuthorizer, zooKeeperKeys } from '../../../model/cluster/migration.ts';
import { getRelease } from '../../../model/cluster/mode.ts';
import { topicDefaultKeys } from '../../../model/cluster/settings.ts';
import { applyEdit, type Edit, type Properties } from '../model/edit.ts';
import { protocolKey } from '../model/stages.ts';
import type { Finding, UpgradeRequest } from '../model/upgrade-json.ts';
import {
  type ControllerListener,
  chooseControllerListener,
  getPrefix,
  removeControllerListener,
} from './controller-listener.ts';
import { findStepOfFinding, listFindings, type OutlinedStep } from './outline.ts';
import {
  formatLines,
  readBrokerSettings,
  readControllerSettings,
  readNewSettings,
  removeKeys,
  selectKeys,
} from './properties.ts';
import { addSuperUsers, chooseControllerSuperUsers, needsControllerPrincipals } from './super-users.ts';
import { inFile } from './variables-file.ts';

export const migrationKey = 'zookeeper.metadata.migration.enable';

/** The file before the first step. It stands for all brokers, so it has variables for what differs. */
export function describePresentFile(request: UpgradeRequest): Properties {
  const settings = readBrokerSettings(request);
  if (request.mode !== 'zk-to-kraft') return settings;
  const hasGeneratedId = listFindings(request).some(({ edit = {} }) => 'broker.id' in edit);
  return applyEdit(settings, {
    ...(!hasGeneratedId && { ['node.id' in settings ? 'node.id' : 'broker.id']: inFile('NODE_ID') }),
    'zookeeper.connect': inFile('ZOOKEEPER'),
    // The user's copy may be a draft for a later step.
    ...removeControllerListener(settings),
    [migrationKey]: null,
    'process.roles': null,
  });
}

/** @returns the file after the step */
export function changeBrokerFile(file: Properties, step: OutlinedStep, request: UpgradeRequest): Properties {
  const isDue = (finding: Finding): boolean =>
    !['topics', 'controllers'].includes(step.id) && findStepOfFinding(request, finding)?.id === step.id;
  const edits = listFindings(request)
    .filter(isDue)
    .map(({ edit = {} }) => ('broker.id' in edit ? { ...edit, 'broker.id': inFile('NODE_ID') } : edit));
  const corrected = edits.reduce(applyEdit, file);
  return applyEdit(corrected, findEdit(corrected, step, request));
}

function findEdit(file: Properties, { id, stage }: OutlinedStep, request: UpgradeRequest): Edit {
  const [old, next] = [getRelease(stage.from), getRelease(stage.to)];
  const withNewVersion = stage.to === request.to ? readNewSettings(request) : {};
  switch (id) {
    case 'zookeeper-upgrade':
      return { ...(old !== next && { [protocolKey]: file[protocolKey] ?? old }), ...withNewVersion };
    case 'protocol':
      return { [protocolKey]: next };
    case 'migration-mode':
      return {
        [migrationKey]: 'true',
        [protocolKey]: file[protocolKey] ?? next,
        'controller.quorum.voters': inFile('VOTERS'),
        ...chooseControllerListener(request).settings,
        ...(needsControllerPrincipals(file) && addSuperUsers(file, inFile('CONTROLLER_PRINCIPALS'))),
      };
    case 'kraft-brokers':
      return {
        ...removeKeys(file, zooKeeperKeys),
        'process.roles': 'broker',
        'node.id': inFile('NODE_ID'),
        ...replaceAuthorizer(file),
      };
    case 'broker-upgrade':
      return { ...withNewVersion };
    default:
      return {};
  }
}

export const replaceAuthorizer = (file: Properties): Properties =>
  file['authorizer.class.name'] === zooKeeperAuthorizer ? { 'authorizer.class.name': kraftAuthorizer } : {};

/** By the comment above them. */
export type SettingGroups = Readonly<Record<string, Properties>>;

/** A subdirectory can be moved aside even if METADATA_DIR is a mount point. Also valid in a shell. */
export const metadataLog = `${inFile('METADATA_DIR')}/current`;

/** What any connection of a node can need. */
const securityKeys = /^(ssl|sasl|config\.providers|security\.providers)\b/;

/** @param brokers their file before the migration */
export function describeControllerFile(
  brokers: Properties,
  { name, settings, keyStore }: ControllerListener,
  request: UpgradeRequest,
): SettingGroups {
  const interBroker = findInterBrokerListener(brokers);
  const authorizer = selectKeys(brokers, (key) => key === 'authorizer.class.name');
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
      ...chooseControllerSuperUsers(readBrokerSettings(request)),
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
