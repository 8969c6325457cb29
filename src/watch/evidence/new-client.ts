/** Checks that an application that starts after the change gets in. Open connections survive a changed password or a dead load balancer. */
import pRetry from 'p-retry';
import { type Access, accessThrough } from '../../cluster/access.ts';
import { nameBroker } from '../../cluster/watched.ts';
import type { Finding } from '../../history/entry.ts';
import { openAdmin } from '../../kafka/admin.ts';
import { explainRefusal } from '../../kafka/explain-refusal.ts';
import { fetchMetadata } from '../../kafka/request.ts';

/** A load balancer may still send some connections to a broker that has just restarted. */
const retries = { retries: 4, minTimeout: 500, maxTimeout: 2_000 };

/** @param access has the addresses that the user gave, and no others */
export async function tryNewClient(access: Access, signal: AbortSignal): Promise<Finding> {
  const statement = 'new-clients';
  try {
    await pRetry(() => connectToAllBrokers(access), { ...retries, signal });
    return { statement, state: 'proved', text: `new clients can ${access.login ? 'log in' : 'connect'}` };
  } catch (error) {
    signal.throwIfAborted();
    return { statement, state: 'broken', text: `a new client cannot ${(error as Error).message}` };
  }
}

/** @throws Error whose message completes "a new client cannot" */
async function connectToAllBrokers(access: Access): Promise<void> {
  const connect = async (server: string, name: string) => {
    await using admin = openAdmin(accessThrough(access, server), 'kafka-chaos-new-client');
    return await admin.connections
      .sendToAny((connection) => fetchMetadata(connection, []))
      .catch((error: Error) => {
        const refusal = explainRefusal(error, access);
        const verb = refusal !== undefined && access.login !== undefined ? 'log in' : 'connect';
        throw new Error(`${verb}: ${name} ${refusal ?? 'does not answer'}`);
      });
  };
  const { brokers } = await Promise.any(
    access.bootstrapServers.map((server) => connect(server, server)),
  ).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
  await Promise.all(
    brokers.map(({ nodeId, host, port }) =>
      connect(`${host}:${port}`, `${nameBroker(nodeId)} at ${host}:${port}`),
    ),
  );
}
