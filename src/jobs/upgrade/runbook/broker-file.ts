/** How the brokers' configuration file changes from step to step. */

import { findInterBrokerListener } from '../../../model/cluster/listeners.ts';
import { kraftAuthorizer, zooKeeperAuthorizer, zooKeeperKeys } from '../../../model/cluster/migration.ts';
import { getRelease } from '../../../model/cluster/mode.ts';
import { applyEdit, type Edit, type Properties } from '../model/edit.ts';
import { protocolKey } from '../model/stages.ts';
import type { Finding, UpgradeRequest } from '../model/upgrade-json.ts';
import { chooseControllerListener, getPrefix, removeControllerListener } from './controller-listener.ts';
import { findStepOfFinding, listFindings, type OutlinedStep } from './outline.ts';
import { removeKeys, showValue } from './properties.ts';
import { readBrokerSettings } from './stored-settings.ts';
import { inFile } from './variables.ts';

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
  const withNewVersion = stage.to === request.to ? request.configuration?.settings?.withNewVersion : {};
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

export const addSuperUsers = (file: Properties, users: string): Properties => ({
  'super.users': [...showValue('super.users', file['super.users'] ?? '').split(';'), users]
    .filter((each) => each.trim())
    .join(';'),
});

/** In migration mode, the controllers send requests to the brokers, with their own certificates. */
function needsControllerPrincipals(file: Properties): boolean {
  const { name, protocol } = findInterBrokerListener(file);
  const clientAuth = file[`${getPrefix(name)}ssl.client.auth`] ?? file['ssl.client.auth'] ?? 'none';
  return Boolean(file['authorizer.class.name']) && protocol === 'SSL' && clientAuth !== 'none';
}
