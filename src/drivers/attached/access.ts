/** How kafka-chaos gets into a cluster that runs already. */

import type { Say } from '../../base/say.ts';
import { readClientConfig } from '../../kafka/access/client-config.ts';
import type { Access } from '../../model/cluster/access.ts';
import { type ClusterFile, serversOf } from './cluster-file.ts';
import { connectKubernetes } from './kubernetes/kubectl.ts';
import { readStrimziSecurity } from './kubernetes/strimzi/security.ts';

type Security = Omit<Access, 'bootstrapServers'>;
/** Where the certificates and the login are. */
export type Sources = Pick<ClusterFile, 'clientConfig' | 'kubernetes'>;

/**
 * The secrets stay in the file of their owner, or in Kubernetes: neither cluster.yaml nor a journal has them.
 * @throws UsageError or EnvironmentError with one sentence if they cannot be read
 */
export const accessTo = (file: ClusterFile, say: Say): Promise<Access> =>
  accessAt(serversOf(file), file, say);

/** The same for a cluster that has no file yet. */
export async function accessAt(bootstrapServers: string[], sources: Sources, say: Say): Promise<Access> {
  const security = await readSources(sources, bootstrapServers, say);
  // The first token can take longer than a connection waits.
  await security.tokenLogin?.getToken();
  return { bootstrapServers, ...security };
}

/** Only the kind of login is certain, which decides about some faults. A run reports what cannot be read. */
export async function previewAccess(file: ClusterFile): Promise<Access> {
  const bootstrapServers = serversOf(file);
  const login = { mechanism: 'PLAIN', username: '', password: '' } as const;
  return {
    bootstrapServers,
    ...(await readSources(file, bootstrapServers, () => {}).catch(() => ({ login }))),
  };
}

/** Does not ask for a token. @throws UsageError or EnvironmentError with one sentence */
export async function readSources(
  { clientConfig, kubernetes }: Sources,
  servers: readonly string[],
  say: Say,
): Promise<Security> {
  if (kubernetes?.strimzi !== undefined)
    return await readStrimziSecurity(
      await connectKubernetes(kubernetes),
      kubernetes.strimzi,
      clientConfig,
      say,
    );
  return clientConfig === undefined ? {} : await readClientConfig(clientConfig, say, servers);
}
