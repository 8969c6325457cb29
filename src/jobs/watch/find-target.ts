import { resolve } from 'node:path';
import { UsageError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { accessAt, type Sources } from '../../drivers/attached/access.ts';
import { readClusterFile, serversOf } from '../../drivers/attached/cluster-file.ts';
import { type FoundCluster, findClusterWith } from '../../drivers/attached/find-cluster.ts';
import { findNamespaceAccess } from '../../drivers/attached/kubernetes/namespace-access.ts';
import type { Access } from '../../model/cluster/access.ts';
import { findOperator, type Operator } from './follow-operator.ts';

export interface WantedTarget {
  /** One `host:port`, or several with commas. With a namespace, it can be the name of Strimzi's Kafka. */
  address?: string | undefined;
  clientConfig?: string | undefined;
  namespace?: string | undefined;
  context?: string | undefined;
  kafkaUser?: string | undefined;
  /** The path of a file that `attach` has written. */
  cluster?: string | undefined;
  waitForOperator?: boolean | undefined;
}

export interface Target extends Sources {
  cluster: FoundCluster;
  /** If the cluster is Strimzi's, and its resources can be read. */
  operator?: Operator | undefined;
}

/** @throws UsageError or EnvironmentError with one sentence */
export async function findTarget(wanted: WantedTarget, say: Say): Promise<Target> {
  const { access, id, clientConfig, kubernetes } = await findAccess(wanted, say);
  if (wanted.waitForOperator && kubernetes === undefined)
    throw new UsageError('--wait-for-operator is for Strimzi; specify the cluster with --namespace');
  const { bootstrapServers, ...security } = access;
  const cluster = await findClusterWith(bootstrapServers.join(), security, say);
  if (id !== undefined && id !== cluster.id)
    throw new UsageError(
      `the addresses in ${wanted.cluster} now lead to another cluster; run "attach" again`,
    );
  const operator = wanted.waitForOperator
    ? await findOperator(kubernetes!, cluster.id)
    : kubernetes?.strimzi && (await findOperator(kubernetes, cluster.id).catch(() => undefined));
  return { cluster, clientConfig: clientConfig && resolve(clientConfig), kubernetes, operator };
}

async function findAccess(
  wanted: WantedTarget,
  say: Say,
): Promise<Sources & { access: Access; id?: string }> {
  const { address, clientConfig, namespace, context, kafkaUser, cluster } = wanted;
  if (cluster !== undefined) {
    if ((address ?? namespace ?? context ?? kafkaUser) !== undefined)
      throw new UsageError(
        '--cluster already specifies the cluster; omit the address, --namespace, --context and --kafka-user, and put "--" before your command',
      );
    const file = readClusterFile(cluster);
    const sources = { clientConfig: clientConfig ?? file.clientConfig, kubernetes: file.kubernetes };
    return { ...sources, id: file.id, access: await accessAt(serversOf(file), sources, say) };
  }
  if (namespace !== undefined)
    return { clientConfig, ...(await findNamespaceAccess(namespace, wanted, say)) };
  if ((context ?? kafkaUser) !== undefined)
    throw new UsageError('--context and --kafka-user are for Kubernetes; add --namespace');
  if (address === undefined)
    throw new UsageError(
      'specify the address of a broker, such as localhost:9092, or --namespace for Strimzi, or --cluster',
    );
  return { clientConfig, access: await accessAt([address], { clientConfig }, say) };
}
