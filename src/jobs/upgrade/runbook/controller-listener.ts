/**
 * The listener on which brokers reach the new controllers. As in the rehearsal, its login is PLAIN: SCRAM
 * cannot work before there is a quorum, and one known user is all that super.users needs. TLS keeps that
 * login from being weaker than the one between the brokers.
 */

import {
  defaultProtocols,
  findInterBrokerListener,
  findListenerProtocol,
  splitNames,
} from '../../../model/cluster/listeners.ts';
import { applyEdit, type Edit, type Properties } from '../model/edit.ts';
import type { UpgradeRequest } from '../model/upgrade-json.ts';
import { listFindings } from './outline.ts';
import { readBrokerSettings, removeKeys, selectKeys, showValue } from './properties.ts';
import { inFile } from './variables-file.ts';

export interface ControllerListener {
  name: string;
  /** What brokers and controllers both need for it. */
  settings: Properties;
  /** What only the controllers need, if the listener cannot use the brokers' own TLS settings. */
  keyStore?: Properties;
  /** The user that all nodes log in as; missing without a login, or if the team has its own listener. */
  user?: string;
}

export const newPassword = '<a new password>';
export const storePassword = '<the password of this store>';
export const nodeUser = 'kraft-node';
const mechanismKey = 'sasl.mechanism.controller.protocol';
const mapKey = 'listener.security.protocol.map';

export const getPrefix = (listener: string): string => `listener.name.${listener.toLowerCase()}.`;

/** The settings of a controller listener that the user's file already has, apart from its protocol. */
function selectOwnListener(brokers: Properties): Properties {
  const [name] = splitNames(brokers['controller.listener.names']);
  const keys = ['controller.listener.names', mechanismKey];
  return name ? selectKeys(brokers, (key) => keys.includes(key) || key.startsWith(getPrefix(name))) : {};
}

const listOtherProtocols = (map: string, listener: string): string[] =>
  map.split(',').filter((entry) => entry.split(':')[0]!.trim().toUpperCase() !== listener);

/** A broker that uses ZooKeeper does not start with a controller listener, except in migration mode. */
export function removeControllerListener(brokers: Properties): Edit {
  const [name] = splitNames(brokers['controller.listener.names']);
  if (!name) return {};
  const others = brokers[mapKey] === undefined ? undefined : listOtherProtocols(brokers[mapKey], name);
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
  if (!own) return createListener(brokers);
  const settings = { ...selectKeys(brokers, (key) => key === mapKey), ...selectOwnListener(brokers) };
  const isChangedToPlain = corrections.some((edit) => edit[mechanismKey] === 'PLAIN');
  const isExposed = isChangedToPlain && findListenerProtocol(brokers, own) === 'SASL_PLAINTEXT';
  return isExposed ? addTls({ name: own, settings }) : { name: own, settings };
}

function createListener(brokers: Properties): ControllerListener {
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
    [mechanismKey]: 'PLAIN',
    [`${prefix}sasl.enabled.mechanisms`]: 'PLAIN',
    [`${prefix}plain.sasl.jaas.config`]: `org.apache.kafka.common.security.plain.PlainLoginModule required username="${nodeUser}" password="${newPassword}" user_${nodeUser}="${newPassword}";`,
    ...(hasTls && copyTlsSettings(brokers, prefix)),
  };
  const hidesPasswords =
    interBroker.protocol === 'SASL_PLAINTEXT' && brokers['sasl.mechanism.inter.broker.protocol'] !== 'PLAIN';
  const listener = { name, settings, user: nodeUser };
  return hidesPasswords ? addTls(listener) : listener;
}

/** Sets every key, because the listener would inherit the others from the stores of the brokers' clients. */
function addTls(listener: ControllerListener): ControllerListener {
  const { name, settings } = listener;
  const ssl = `${getPrefix(name)}ssl`;
  const describeStore = (kind: string, location: string): Properties => ({
    [`${ssl}.${kind}.type`]: 'PKCS12',
    [`${ssl}.${kind}.location`]: location,
    [`${ssl}.${kind}.password`]: storePassword,
  });
  const others = listOtherProtocols(settings[mapKey] ?? defaultProtocols, name);
  return {
    ...listener,
    settings: {
      ...settings,
      [mapKey]: [...others, `${name}:SASL_SSL`].join(),
      ...describeStore('truststore', inFile('CONTROLLER_TRUST_STORE')),
    },
    keyStore: {
      ...describeStore('keystore', inFile('CONTROLLER_KEY_STORE')),
      [`${ssl}.key.password`]: storePassword,
    },
  };
}

/** If the inter-broker listener asks for certificates, the new listener does too, besides the password. */
function copyTlsSettings(brokers: Properties, prefix: string): Properties {
  const { name, protocol } = findInterBrokerListener(brokers);
  const from = getPrefix(name);
  // Without the prefix of a listener, this setting does not apply to SASL_SSL.
  const clientAuth = protocol === 'SSL' ? brokers['ssl.client.auth'] : undefined;
  const copies = Object.entries(brokers)
    .filter(([key]) => key.startsWith(`${from}ssl.`))
    .map(([key, value]) => [key.replace(from, prefix), showValue(key, value)]);
  return { ...(clientAuth && { [`${prefix}ssl.client.auth`]: clientAuth }), ...Object.fromEntries(copies) };
}
