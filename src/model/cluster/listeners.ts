/** Reads the listeners in the settings of a Kafka node. */

/** Of `listener.security.protocol.map`. */
export const defaultProtocols = 'PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL';

/** Kafka ignores the case of listeners' names, and spaces. */
export const splitNames = (list = ''): string[] => list.split(',').map((each) => each.trim().toUpperCase());

/** Without an entry in the map, the name of a listener is its protocol. */
export function findListenerProtocol(settings: Readonly<Record<string, string>>, listener: string): string {
  const name = listener.toUpperCase();
  const entries = splitNames(settings['listener.security.protocol.map']).map((each) => each.split(/\s*:\s*/));
  return entries.findLast(([each]) => each === name)?.[1] ?? name;
}

export function findInterBrokerListener(brokers: Readonly<Record<string, string>>): {
  name: string;
  protocol: string;
} {
  const name =
    brokers['inter.broker.listener.name'] || brokers['security.inter.broker.protocol'] || 'PLAINTEXT';
  return { name, protocol: findListenerProtocol(brokers, name) };
}
