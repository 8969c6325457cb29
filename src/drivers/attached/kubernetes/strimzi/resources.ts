/**
 * Reads Strimzi's resources. These fields are the same in the API versions v1 and v1beta2, and kubectl finds
 * the version that is served.
 */
import { EnvironmentError, UsageError } from '../../../../base/errors.ts';
import { kubernetesName } from '../../cluster-file.ts';
import type { Kubectl, KubectlError } from '../kubectl.ts';
import type { Metadata, Pod } from '../pod.ts';

export interface Condition {
  type: string;
  status?: string;
  reason?: string;
  message?: string;
}

export interface NodePool {
  metadata: Metadata;
  spec?: { replicas?: number; roles?: string[] };
  status?: { observedGeneration?: number; nodeIds?: number[]; conditions?: Condition[] };
}

export interface Kafka {
  apiVersion: string;
  metadata: Metadata;
  spec: {
    kafka: {
      listeners: Listener[];
      config?: Record<string, unknown>;
      authorization?: { type: string; supportsAdminApi?: boolean };
    };
    entityOperator?: { userOperator?: { secretPrefix?: string } };
  };
  /** Has no listeners while the reconciliation is paused, and can lose them when a reconciliation fails. */
  status?: {
    clusterId?: string;
    observedGeneration?: number;
    conditions?: Condition[];
    autoRebalance?: { state?: string };
    listeners?: { name: string; bootstrapServers?: string; certificates?: string[] }[];
  };
}

export interface Listener {
  name: string;
  type: string;
  port?: number;
  tls: boolean;
  networkPolicyPeers?: object[];
  authentication?: { type: string; sasl?: boolean };
  configuration?: { brokerCertChainAndKey?: { secretName: string; certificate: string } };
}

export interface KafkaUser {
  metadata: Metadata;
  spec?: { authentication?: { type: string } };
  /** Has no secret after a failed reconciliation, for example while Kafka is down. */
  status?: { secret?: string };
}

/** The resources that belong to a Kafka. */
export interface Parts {
  pools: NodePool[];
  podSets: { metadata: Metadata; spec: { pods: { metadata: Metadata }[] } }[];
  pods: Pod[];
}

interface Resources {
  Kafka: Kafka;
  KafkaUser: KafkaUser;
  Secret: { data?: Record<string, string> };
}
type Kind = keyof Resources;

const types = {
  Kafka: 'kafkas.kafka.strimzi.io',
  KafkaUser: 'kafkausers.kafka.strimzi.io',
  Secret: 'secrets',
};

/** @throws UsageError or EnvironmentError with one sentence if it does not exist, or may not be read */
export async function getResource<K extends Kind>(
  kubectl: Kubectl,
  kind: K,
  name: string,
): Promise<Resources[K]> {
  if (!kubernetesName.safeParse(name).success)
    throw new UsageError(`"${name}" is not a valid name for a ${kind} resource`);
  return JSON.parse(await read(kubectl, kind, name));
}

/**
 * @throws UsageError or EnvironmentError with one sentence if Strimzi is not installed, or a permission is
 *   missing
 */
export const listResources = async <K extends Kind>(kubectl: Kubectl, kind: K): Promise<Resources[K][]> =>
  JSON.parse(await read(kubectl, kind)).items;

/** @param name can be omitted if the namespace has only one Kafka */
export async function findKafka(kubectl: Kubectl, name: string | undefined): Promise<Kafka> {
  if (name !== undefined) return await getResource(kubectl, 'Kafka', name);
  const all = await listResources(kubectl, 'Kafka');
  if (all.length === 1) return all[0]!;
  throw new UsageError(
    all.length === 0
      ? `the namespace ${kubectl.namespace} has no Kafka resource of Strimzi; check --namespace, or specify the address of a broker`
      : `the namespace ${kubectl.namespace} has several Kafka resources (${formatNames(all)}); specify one after the command, as in "${all[0]!.metadata.name} --namespace ${kubectl.namespace}"`,
  );
}

export const formatNames = (resources: readonly Pick<Kafka, 'metadata'>[]): string =>
  resources.map(({ metadata }) => metadata.name).join(', ');

/** @throws EnvironmentError if they cannot be listed */
export async function listParts(kubectl: Kubectl, kafka: string): Promise<Parts> {
  const all = 'kafkanodepools.kafka.strimzi.io,strimzipodsets.core.strimzi.io,pods';
  const text = await kubectl
    .run(['get', all, `--selector=strimzi.io/cluster=${kafka}`, '--output=json'])
    .catch((cause: KubectlError) => {
      if (cause.reason !== 'Forbidden') throw cause;
      const message = `the permission to list kafkanodepools, strimzipodsets and pods in the namespace ${kubectl.namespace} is missing; ask for it`;
      throw new EnvironmentError(message, { cause });
    });
  const items: { kind: string; metadata: Metadata }[] = JSON.parse(text).items;
  // A KafkaConnect can have the same name as the Kafka.
  const own = items.filter(
    ({ kind, metadata }) => kind === 'KafkaNodePool' || metadata.labels?.['strimzi.io/kind'] === 'Kafka',
  );
  const select = <T>(wanted: string): T[] => own.filter(({ kind }) => kind === wanted) as T[];
  return { pools: select('KafkaNodePool'), podSets: select('StrimziPodSet'), pods: select('Pod') };
}

export const isUserOf = ({ metadata }: KafkaUser, kafka: Kafka): boolean =>
  metadata.labels?.['strimzi.io/cluster'] === kafka.metadata.name;

export const findListenerStatus = ({ status }: Kafka, listener: Listener) =>
  status?.listeners?.find(({ name }) => name === listener.name);

async function read(kubectl: Kubectl, kind: Kind, name?: string): Promise<string> {
  const type = types[kind];
  const where = `the namespace ${kubectl.namespace}`;
  const instead = kind === 'Kafka' ? 'specify the address of a broker' : 'use --client-config';
  const args = ['get', name === undefined ? type : `${type}/${name}`, '--output=json'];
  return await kubectl.run(args).catch((cause: KubectlError) => {
    if (cause.detail.includes("doesn't have a resource type"))
      throw new UsageError(`Strimzi is not installed in this Kubernetes; ${instead}`, { cause });
    if (cause.reason === 'NotFound')
      throw new UsageError(`${where} has no ${kind} named ${name}; "kubectl get ${type}" lists them`, {
        cause,
      });
    if (cause.reason !== 'Forbidden') throw cause;
    const permission = name === undefined ? `list ${type}` : `get ${type}/${name}`;
    const message = `the permission to ${permission} in ${where} is missing; ask for it, or ${instead}`;
    throw new EnvironmentError(message, { cause });
  });
}
