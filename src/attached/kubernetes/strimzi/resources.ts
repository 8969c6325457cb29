/** Reads Strimzi's resources. These fields are the same in the API versions v1 and v1beta2, and kubectl finds the version that is served. */
import { EnvironmentError, UsageError } from '../../../base/errors.ts';
import { kubernetesName } from '../../cluster-file.ts';
import type { Kubectl, KubectlError } from '../kubectl.ts';

export interface Kafka {
  metadata: { name: string };
  spec: {
    kafka: { listeners: Listener[] };
    entityOperator?: { userOperator?: { secretPrefix?: string } };
  };
  /** Has no listeners while the reconciliation is paused, and can lose them when a reconciliation fails. */
  status?: {
    conditions?: { type: string }[];
    listeners?: { name: string; bootstrapServers?: string; certificates?: string[] }[];
  };
}

export interface Listener {
  name: string;
  type: string;
  tls: boolean;
  authentication?: { type: string; sasl?: boolean };
  configuration?: { brokerCertChainAndKey?: { secretName: string; certificate: string } };
}

export interface KafkaUser {
  metadata: { name: string; labels?: Record<string, string> };
  spec?: { authentication?: { type: string } };
  /** Has no secret after a failed reconciliation, for example while Kafka is down. */
  status?: { secret?: string };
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

/** @throws UsageError or EnvironmentError with one sentence if Strimzi is not installed, or a permission is missing */
export const listResources = async <K extends Kind>(kubectl: Kubectl, kind: K): Promise<Resources[K][]> =>
  JSON.parse(await read(kubectl, kind)).items;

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
