/**
 * The certificates and the login for a listener. A repair reads them while Kafka is broken, when the operator
 * may have removed them from the status of its resources. The names of Strimzi's secrets can be derived
 * without the status.
 */

import { UsageError } from '../../../../base/errors.ts';
import type { Say } from '../../../../base/say.ts';
import { readClientConfig } from '../../../../kafka/access/client-config.ts';
import type { Trust } from '../../../../kafka/access/tls.ts';
import type { Access, Login } from '../../../../model/cluster/access.ts';
import type { StrimziSection } from '../../cluster-file.ts';
import type { Kubectl } from '../kubectl.ts';
import { findListenerStatus, getResource, isUserOf, type Kafka, type Listener } from './resources.ts';

/** @throws UsageError or EnvironmentError with one sentence if a resource cannot be read, or has changed */
export async function readStrimziSecurity(
  kubectl: Kubectl,
  section: StrimziSection,
  clientConfig: string | undefined,
  say: Say,
): Promise<Omit<Access, 'bootstrapServers'>> {
  const kafka = await getResource(kubectl, 'Kafka', section.kafka);
  const listener = kafka.spec.kafka.listeners.find(({ name }) => name === section.listener);
  if (listener === undefined)
    throw new UsageError(
      `the Kafka ${section.kafka} has no listener ${section.listener}; run "attach" again`,
    );
  const trust = listener.tls ? await readTrust(kubectl, kafka, listener) : undefined;
  if (clientConfig !== undefined) return await readClientConfig(clientConfig, say, [], trust);
  const { login, identity } = section.user === undefined ? {} : await readUser(kubectl, kafka, section.user);
  return { ...(trust && { tls: { ...trust, ...identity } }), ...(login && { login }) };
}

/** @returns either a password or a client certificate */
export async function readUser(
  kubectl: Kubectl,
  kafka: Kafka,
  name: string,
): Promise<{ login?: Login; identity?: { certificate: string; key: string } }> {
  const user = await getResource(kubectl, 'KafkaUser', name);
  if (!isUserOf(user, kafka))
    throw new UsageError(
      `the KafkaUser ${name} does not belong to the Kafka ${kafka.metadata.name} (see its label strimzi.io/cluster); choose another user`,
    );
  const type = user.spec?.authentication?.type;
  if (type !== 'scram-sha-512' && type !== 'tls')
    throw new UsageError(
      `Strimzi has no password or certificate for the KafkaUser ${name}; choose another user, or use --client-config`,
    );
  const read = await openSecret(kubectl, user.status?.secret ?? nameUserSecret(kafka, name));
  return type === 'tls'
    ? { identity: { certificate: read('user.crt'), key: read('user.key') } }
    : { login: { mechanism: 'SCRAM-SHA-512', username: name, password: read('password') } };
}

export const nameUserSecret = ({ spec }: Kafka, user: string): string =>
  (spec.entityOperator?.userOperator?.secretPrefix ?? '') + user;

export const nameCaSecret = ({ metadata }: Kafka): string => `${metadata.name}-cluster-ca-cert`;

async function readTrust(kubectl: Kubectl, kafka: Kafka, listener: Listener): Promise<Trust> {
  const custom = listener.configuration?.brokerCertChainAndKey;
  const { secretName = nameCaSecret(kafka), certificate = 'ca.crt' } = custom ?? {};
  const readSecret = async (): Promise<string> => (await openSecret(kubectl, secretName))(certificate);
  const listed = findListenerStatus(kafka, listener)?.certificates;
  // The status gets a new CA only after the brokers use it. A custom Secret also has their private key.
  const newest = listed && custom === undefined ? await readSecret().catch(() => []) : [];
  return {
    ca: listed ? [...new Set([newest, listed].flat())].join('\n') : await readSecret(),
    // Strimzi's certificates lack the addresses of the Kubernetes nodes. The issuer of a custom certificate
    // may also sign for strangers.
    checksHostName: listener.type !== 'nodeport' || custom !== undefined,
  };
}

async function openSecret(kubectl: Kubectl, name: string): Promise<(key: string) => string> {
  const { data = {} } = await getResource(kubectl, 'Secret', name);
  return (key) => {
    if (data[key] !== undefined) return Buffer.from(data[key], 'base64').toString();
    throw new UsageError(`the Secret ${name} has no key ${key}; check the log of Strimzi's operator`);
  };
}
