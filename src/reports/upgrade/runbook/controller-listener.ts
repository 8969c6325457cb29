/**
 * The listener on which brokers reach the new controllers. As in the rehearsal, its login is PLAIN: SCRAM
 * cannot work before there is a quorum, and one known user is all that super.users needs.
 */

import { defaultProtocols, findInterBrokerListener, splitNames } from '../../../model/cluster/listeners.ts';
import { type Properties, showValue } from './properties.ts';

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

export function chooseControllerListener(brokers: Properties): ControllerListener {
  const [own] = splitNames(brokers['controller.listener.names']);
  if (own) {
    const isOfListener = ([key]: [string, string]): boolean =>
      key === mapKey || key.startsWith('controller.listener.') || key.startsWith(getPrefix(own));
    return { name: own, settings: Object.fromEntries(Object.entries(brokers).filter(isOfListener)) };
  }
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
