/**
 * Finds the Kafka resource of a namespace, and a listener that accepts the user's login and is reachable from
 * here.
 */

import { EnvironmentError, UsageError } from '../../../../base/errors.ts';
import { docsPath } from '../../../../base/installation.ts';
import { readClientConfig } from '../../../../kafka/access/client-config.ts';
import { getMechanism } from '../../../../model/cluster/access.ts';
import type { StrimziSection } from '../../cluster-file.ts';
import { pingBroker } from '../../reach.ts';
import type { Kubectl } from '../kubectl.ts';
import {
  findKafka,
  findListenerStatus,
  formatNames,
  getResource,
  isUserOf,
  type Kafka,
  type Listener,
  listResources,
} from './resources.ts';
import { readUser } from './security.ts';

export interface WantedStrimzi {
  /** The name of the Kafka resource. It can be omitted if the namespace has only one. */
  kafka?: string | undefined;
  user?: string | undefined;
  clientConfig?: string | undefined;
}

export class UnreachableError extends EnvironmentError {
  /** The message without its advice. */
  finding: string;
  constructor(finding: string) {
    super(
      `${finding}; run kafka-chaos inside the cluster as a Job, which "attach" writes for you (see ${docsPath('guides/kubernetes.md')})`,
    );
    this.finding = finding;
  }
}

/** @throws UsageError or EnvironmentError with one sentence if there is no such listener */
export async function chooseListener(
  kubectl: Kubectl,
  wanted: WantedStrimzi,
): Promise<{ address: string; strimzi: StrimziSection }> {
  const kafka = await findKafka(kubectl, wanted.kafka);
  const { name } = kafka.metadata;
  const { user, clientConfig } = wanted;
  // Without a context, kubectl uses the service account of a pod.
  const isPreferred = (listener: Listener) => isInternal(listener) === (kubectl.context === undefined);
  const listeners = kafka.spec.kafka.listeners
    .filter((each) => findListenerStatus(kafka, each)?.bootstrapServers)
    .toSorted((a, b) => Number(isPreferred(b)) - Number(isPreferred(a)));
  if (listeners.length === 0) throw explainMissingAddresses(kafka);

  const fitting = listeners.filter(await matchLogin(kubectl, kafka, wanted));
  const chosen = await findReachable(kafka, fitting);
  if (chosen !== undefined) {
    const strimzi = { kafka: name, listener: chosen.listener.name, ...(user !== undefined && { user }) };
    return { address: chosen.address, strimzi };
  }
  const others = listeners.filter((each) => !fitting.includes(each));
  const { listener } = (await findReachable(kafka, others)) ?? {};
  if (listener === undefined) {
    const tried = listeners.map((each) => `${each.name} at ${listAddresses(kafka, each)[0]}`).join(', ');
    if (kubectl.context === undefined)
      throw new EnvironmentError(
        `no listener of the Kafka ${name} is reachable from this pod (${tried}); check the NetworkPolicies`,
      );
    throw new UnreachableError(`no listener of the Kafka ${name} is reachable from here (${tried})`);
  }
  const given = user === undefined ? clientConfig : `the KafkaUser ${user}`;
  const login = listener.authentication ? `a login (${listener.authentication.type})` : 'no login';
  const needs = `the listener ${listener.name} of the Kafka ${name} requires ${listener.tls ? 'TLS and ' : ''}${login}`;
  const mismatch = given === undefined ? '' : `${given} does not match any reachable listener: `;
  throw new UsageError(`${mismatch}${needs}; ${await recommendLogin(kubectl, kafka, listener)}`);
}

/**
 * Finds the listener behind an address. It needs no status, so it works while the reconciliation is paused.
 * @throws UsageError if no listener accepts the user
 */
export async function identifyListener(
  kubectl: Kubectl,
  address: string,
  user: string,
): Promise<StrimziSection> {
  const { metadata } = await getResource(kubectl, 'KafkaUser', user);
  const kafka = await findKafka(kubectl, metadata.labels?.['strimzi.io/cluster']);
  const fitting = kafka.spec.kafka.listeners.filter(await matchLogin(kubectl, kafka, { user }));
  const listener =
    fitting.find((each) => findListenerStatus(kafka, each)?.bootstrapServers?.split(',').includes(address)) ??
    fitting.find(({ port }) => address.endsWith(`:${port}`)) ??
    // Node ports, routes and ingresses have other ports than their listeners.
    fitting.find((each) => !isInternal(each)) ??
    fitting[0];
  if (listener !== undefined) return { kafka: kafka.metadata.name, listener: listener.name, user };
  throw new UsageError(
    `no listener of the Kafka ${kafka.metadata.name} accepts the login of the KafkaUser ${user}; choose another user`,
  );
}

export const isInternal = ({ type }: Listener): boolean => type === 'internal' || type === 'cluster-ip';

const listAddresses = (kafka: Kafka, listener: Listener) =>
  findListenerStatus(kafka, listener)!.bootstrapServers!.split(',');

function explainMissingAddresses({ metadata, status }: Kafka): Error {
  const isPaused = status?.conditions?.some(({ type }) => type === 'ReconciliationPaused');
  const reason = isPaused
    ? 'its reconciliation is paused; remove the annotation strimzi.io/pause-reconciliation'
    : 'it is not ready; wait for the operator';
  return new EnvironmentError(
    `the Kafka ${metadata.name} has no addresses in its status, because ${reason}, or specify the address of a broker`,
  );
}

/** @returns whether a listener accepts the login that the user has chosen */
export async function matchLogin(
  kubectl: Kubectl,
  kafka: Kafka,
  { user, clientConfig }: WantedStrimzi,
): Promise<(listener: Listener) => boolean> {
  if (user !== undefined) {
    const { login } = await readUser(kubectl, kafka, user);
    return ({ authentication }) => authentication?.type === (login ? 'scram-sha-512' : 'tls');
  }
  if (clientConfig === undefined) return ({ authentication }) => authentication === undefined;
  const security = await readClientConfig(clientConfig, () => {});
  const mechanism = getMechanism(security);
  return ({ tls, authentication: { type, sasl = false } = {} }) => {
    if (tls !== (security.tls !== undefined)) return false;
    if (type === 'custom') return sasl === (mechanism !== undefined);
    if (type === 'oauth') return mechanism === 'OAUTHBEARER' || mechanism === 'PLAIN';
    if (type === 'scram-sha-512') return mechanism === 'SCRAM-SHA-512';
    return mechanism === undefined && (type === 'tls') === (security.tls?.certificate !== undefined);
  };
}

/** A NodePort listener has an address for each Kubernetes node. */
async function findReachable(
  kafka: Kafka,
  listeners: readonly Listener[],
): Promise<{ listener: Listener; address: string } | undefined> {
  for (const listener of listeners) {
    // The ping verifies no certificate.
    const security = listener.tls ? { tls: { ca: '', checksHostName: false } } : {};
    const addresses = listAddresses(kafka, listener);
    const pings = await Promise.all(addresses.map((address) => pingBroker(address, security)));
    const address = addresses.find((_, index) => pings[index]!.connectMs !== null);
    if (address !== undefined) return { listener, address };
  }
  return undefined;
}

/** Names the users, but never chooses one: their credentials belong to somebody else. */
async function recommendLogin(kubectl: Kubectl, kafka: Kafka, { authentication }: Listener): Promise<string> {
  if (authentication === undefined) return 'omit --kafka-user and --client-config';
  if (!['scram-sha-512', 'tls'].includes(authentication.type)) return 'specify it with --client-config';
  // The advice is also useful without the permission to list the users.
  const users = (await listResources(kubectl, 'KafkaUser').catch(() => [])).filter(
    (user) => isUserOf(user, kafka) && user.spec?.authentication?.type === authentication.type,
  );
  const names = users.length === 0 ? '' : ` (${formatNames(users)})`;
  return `choose a KafkaUser with --kafka-user${names}, or use --client-config`;
}
