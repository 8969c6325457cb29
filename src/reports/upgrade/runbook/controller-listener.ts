/**
 * The listener on which brokers reach the new controllers. As in the rehearsal, its login is PLAIN: SCRAM
 * cannot work before there is a quorum, and one known user is all that super.users needs.
 */

import type { UpgradeRequest } from '../../../judge/formats/upgrade-json.ts';
import { applyEdit, type Edit, type Properties } from '../../../model/cluster/edit.ts';
import { defaultProtocols, findInterBrokerListener, splitNames } from '../../../model/cluster/listeners.ts';
import { listFindings } from './outline.ts';
import { removeKeys, selectKeys, showValue } from './properties.ts';
import { readBrokerSettings } from './stored-settings.ts';

export interface ControllerListener {
  name: string;
  /** What brokers and controllers both need for it. */
  settings: Properties;
  /** The user that all nodes log in as; missing without a login, or if the team has its own listener. */
  user?: string;
}

export const newPassword = '<a new password>';
const user = 'kraft-node';
const mapKey = 'listener.security.protocol.map';

export const getPrefix = (listener: string): string => `listener.name.${listener.toLowerCase()}.`;

/** The settings of a controller listener that the user's file already has, apart from its protocol. */
function selectOwnListener(brokers: Properties): Properties {
  const [name] = splitNames(brokers['controller.listener.names']);
  const keys = ['controller.listener.names', 'sasl.mechanism.controller.protocol'];
  return name ? selectKeys(brokers, (key) => keys.includes(key) || key.startsWith(getPrefix(name))) : {};
}

/** A broker that uses ZooKeeper does not start with a controller listener, except in migration mode. */
export function removeControllerListener(brokers: Properties): Edit {
  const [name] = splitNames(brokers['controller.listener.names']);
  if (!name) return {};
  const others = brokers[mapKey]
    ?.split(',')
    .filter((entry) => entry.split(':')[0]!.trim().toUpperCase() !== name);
  return {
    ...removeKeys(selectOwnListener(brokers), /./),
    ...removeKeys(brokers, /^controller\.quorum\.(voters|bootstrap\.servers)$/),
    ...(others && { [mapKey]: others.join() }),
  };
}

export function chooseControllerListener(request: UpgradeRequest): ControllerListener {
  const corrections = listFindings(request).flatMap(({ step, edit = {} }) =>
    step === 'controllers' ? [edit] : [],
  );
  const brokers = corrections.reduce<Properties>(applyEdit, readBrokerSettings(request));
  const [own] = splitNames(brokers['controller.listener.names']);
  if (own)
    return {
      name: own,
      settings: { ...selectKeys(brokers, (key) => key === mapKey), ...selectOwnListener(brokers) },
    };
  const protocols = brokers[mapKey] ?? defaultProtocols;
  // With ZooKeeper, this name often belongs to the control plane listener.
  const name = splitNames(protocols).some((entry) => /^CONTROLLER\s*:/.test(entry)) ? 'KRAFT' : 'CONTROLLER';
  const declare = (protocol: string): Properties => ({
    'controller.listener.names': name,
    [mapKey]: `${protocols},${name}:${protocol}`,
  });
  const interBroker = findInterBrokerListener(brokers);
  if (interBroker.protocol === 'PLAINTEXT' && !brokers['authorizer.class.name'])
    return { name, settings: declare('PLAINTEXT') };
  const hasTls = interBroker.protocol.endsWith('SSL');
  const prefix = getPrefix(name);
  const settings = {
    ...declare(hasTls ? 'SASL_SSL' : 'SASL_PLAINTEXT'),
    'sasl.mechanism.controller.protocol': 'PLAIN',
    [`${prefix}sasl.enabled.mechanisms`]: 'PLAIN',
    [`${prefix}plain.sasl.jaas.config`]: `org.apache.kafka.common.security.plain.PlainLoginModule required username="${user}" password="${newPassword}" user_${user}="${newPassword}";`,
    ...(hasTls && copyTlsSettings(brokers, getPrefix(interBroker.name), prefix)),
  };
  return { name, settings, user };
}

/** The nodes log in with a password, so the new listener does not ask for their certificates. */
const copyTlsSettings = (brokers: Properties, from: string, to: string): Properties =>
  Object.fromEntries(
    Object.entries(brokers)
      .filter(([key]) => key.startsWith(`${from}ssl.`) && !key.endsWith('client.auth'))
      .map(([key, value]) => [key.replace(from, to), showValue(key, value)]),
  );
