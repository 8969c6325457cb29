/** How kafka-chaos gets into a cluster that runs already. */
import { readClientConfig } from '../access/client-config.ts';
import type { Say } from '../base/say.ts';
import type { Access } from '../cluster/access.ts';
import { type ClusterFile, serversOf } from './cluster-file.ts';

/**
 * The secrets stay in the file of their owner: neither cluster.yaml nor a journal has them.
 * @throws UsageError with one sentence if `client.properties` cannot be used
 */
export async function accessTo(file: ClusterFile, say: Say): Promise<Access> {
  const bootstrapServers = serversOf(file);
  return { bootstrapServers, ...(await readSecurity(file.clientConfig, bootstrapServers, say)) };
}

/**
 * Also gets the first token of a token login, which can take longer than a connection waits.
 * @throws TokenError if there is no token
 */
export async function readSecurity(
  clientConfig: string | undefined,
  servers: readonly string[],
  say: Say,
): Promise<Omit<Access, 'bootstrapServers'>> {
  if (clientConfig === undefined) return {};
  const security = await readClientConfig(clientConfig, say, servers);
  await security.tokenLogin?.getToken();
  return security;
}
