import { UsageError } from '../../../../base/errors.ts';
import type { Kubectl } from '../kubectl.ts';
import type { WantedCluster } from '../namespace-access.ts';
import { isInternal, matchLogin } from './choose-listener.ts';
import { getResource, isUserOf, type Kafka, type Listener } from './resources.ts';

export type JobKind = 'watch' | 'run';

export type JobLogin = { listener: Listener } & (
  | { by: 'nothing' | 'file' | 'new-user' }
  | { by: 'user'; user: string }
);

/** @throws UsageError if no listener accepts the login that the user has chosen */
export async function chooseJobLogin(
  kubectl: Kubectl,
  kafka: Kafka,
  { kafkaUser, clientConfig }: WantedCluster,
): Promise<JobLogin> {
  const all = kafka.spec.kafka.listeners;
  const listeners = all.some(isInternal) ? all.filter(isInternal) : all;
  const requireListener = (isFitting: (listener: Listener) => boolean): Listener => {
    const listener = listeners.find(isFitting);
    if (listener !== undefined) return listener;
    throw new UsageError(
      `no internal listener of the Kafka ${kafka.metadata.name} accepts the login of ${kafkaUser ?? clientConfig}; omit --kafka-user and --client-config`,
    );
  };
  if (clientConfig !== undefined)
    return { by: 'file', listener: requireListener(await matchLogin(kubectl, kafka, { clientConfig })) };
  if (kafkaUser !== undefined) {
    const user = await getResource(kubectl, 'KafkaUser', kafkaUser);
    const listener = requireListener(
      (each) =>
        isUserOf(user, kafka) &&
        hasUsers(each) &&
        each.authentication?.type === user.spec?.authentication?.type,
    );
    return { by: 'user', user: kafkaUser, listener };
  }
  const secured = listeners.find(hasUsers);
  if (secured && kafka.spec.entityOperator?.userOperator) return { by: 'new-user', listener: secured };
  const open = listeners.find(({ authentication }) => authentication === undefined);
  return open ? { by: 'nothing', listener: open } : { by: 'file', listener: listeners[0]! };
}

const hasUsers = ({ authentication }: Listener): boolean =>
  authentication?.type === 'tls' || authentication?.type === 'scram-sha-512';

/** The User Operator rejects a KafkaUser with ACLs unless it can manage them. */
export const canManageAcls = ({ spec }: Kafka): boolean =>
  spec.kafka.authorization?.type === 'simple' || spec.kafka.authorization?.supportsAdminApi === true;

/** Its ACLs do not allow it to read or write the records of other topics. */
export function describeJobUser(name: string, kind: JobKind, kafka: Kafka, listener: Listener): object {
  const describe = ['Describe', 'DescribeConfigs'];
  const acls = [
    ...['topic', 'group', 'transactionalId'].flatMap((type) => [
      { resource: { type, name: 'kafka-chaos', patternType: 'prefix' }, operations: ['All'] },
      {
        resource: { type, name: '*', patternType: 'literal' },
        operations: type === 'topic' ? describe : ['Describe'],
      },
    ]),
    // Faults elect leaders, move replicas, and change ACLs and settings.
    {
      resource: { type: 'cluster' },
      operations: kind === 'run' ? [...describe, 'Alter', 'AlterConfigs'] : describe,
    },
  ];
  return {
    apiVersion: kafka.apiVersion,
    kind: 'KafkaUser',
    metadata: { name, labels: { 'strimzi.io/cluster': kafka.metadata.name } },
    spec: {
      authentication: { type: listener.authentication!.type },
      ...(canManageAcls(kafka) && { authorization: { type: 'simple', acls } }),
    },
  };
}
