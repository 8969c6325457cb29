import { UsageError } from '../../../base/errors.ts';
import type { Say } from '../../../base/say.ts';
import type { Access } from '../../../model/cluster/access.ts';
import { accessAt } from '../access.ts';
import type { KubernetesSection } from '../cluster-file.ts';
import { findNamespace, type Kubectl } from './kubectl.ts';
import { chooseListener, identifyListener } from './strimzi/choose-listener.ts';

/** The options of the command `attach`. */
export interface WantedCluster {
  /**
   * `host:port` of any broker. With a namespace, it can also be the name of Strimzi's Kafka, or be omitted.
   */
  address?: string | undefined;
  clientConfig?: string | undefined;
  namespace?: string | undefined;
  context?: string | undefined;
  kafkaUser?: string | undefined;
  helperImage?: string | undefined;
  allowDrain?: boolean | undefined;
}

export function refuseTwoLogins({ kafkaUser, clientConfig }: WantedCluster): void {
  if (kafkaUser !== undefined && clientConfig !== undefined)
    throw new UsageError('--kafka-user and --client-config both specify a login; use only one of them');
}

export async function findNamespaceAccess(
  namespace: string,
  wanted: WantedCluster,
  say: Say,
): Promise<{ kubectl: Kubectl; kubernetes: KubernetesSection; access: Access }> {
  refuseTwoLogins(wanted);
  const { clientConfig, kafkaUser: user, helperImage, allowDrain } = wanted;
  const given = wanted.address?.includes(':') ? wanted.address : undefined;
  const { kubectl, namespaceUid } = await findNamespace(namespace, wanted.context);
  const { address, ...found } =
    given === undefined
      ? await chooseListener(kubectl, { kafka: wanted.address, user, clientConfig })
      : {
          address: given,
          ...(user !== undefined && { strimzi: await identifyListener(kubectl, given, user) }),
        };
  const kubernetes = { context: kubectl.context, namespace, namespaceUid, helperImage, allowDrain, ...found };
  const access = await accessAt([address], { clientConfig, kubernetes }, say);
  return { kubectl, kubernetes, access };
}
