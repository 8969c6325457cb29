/** Checks that an application that starts after the change gets in. Open connections survive a changed password or a dead load balancer. */
import pRetry from 'p-retry';
import { type Access, accessThrough } from '../../cluster/access.ts';
import { nameBroker } from '../../cluster/watched.ts';
import type { Finding } from '../../history/entry.ts';
import { openAdmin } from '../../kafka/admin.ts';
import { explainRefusal } from '../../kafka/explain-refusal.ts';
import { fetchMetadata, formatServer } from '../../kafka/request.ts';

/** A load balancer may still send some connections to a broker that has just restarted. */
const retries = { retries: 4, minTimeout: 500, maxTimeout: 2_000 };

/** A broker has answered, and has refused the login or the certificate. */
class RefusalError extends Error {}

/**
 * @param access has the addresses that the user gave, and no others
 * @param isHealthy if not, a broker that does not answer says nothing new
 */
export async function tryNewClient(
  access: Access,
  isHealthy: boolean,
  signal: AbortSignal,
): Promise<Finding> {
  const statement = 'new-clients';
  const verb = access.login === undefined ? 'connect' : 'log in';
  try {
    await pRetry(() => connectToAllBrokers(access), {
      ...retries,
      ...(!isHealthy && { retries: 0 }),
      signal,
    });
    return { statement, state: 'proved', text: `new clients can ${verb}` };
  } catch (error) {
    signal.throwIfAborted();
    const { message } = error as Error;
    if (error instanceof RefusalError)
      return { statement, state: 'broken', text: `a new client cannot ${verb}: ${message}` };
    if (isHealthy) return { statement, state: 'broken', text: `a new client cannot connect: ${message}` };
    return { statement, state: 'not-checked', text: 'new clients', reason: message };
  }
}

/** @throws Error that says which broker failed, and how */
async function connectToAllBrokers(access: Access): Promise<void> {
  const connect = async (server: string, name: string) => {
    await using admin = openAdmin(accessThrough(access, server), 'kafka-chaos-new-client');
    return await admin.connections
      .sendToAny((connection) => fetchMetadata(connection, []))
      .catch((error: Error) => {
        const refusal = explainRefusal(error, access);
        throw refusal === undefined
          ? new Error(`${name} does not respond`)
          : new RefusalError(`${name} ${refusal}`);
      });
  };
  const { brokers } = await Promise.any(
    access.bootstrapServers.map((server) => connect(server, server)),
  ).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
  await Promise.all(
    brokers.map((broker) =>
      connect(formatServer(broker), `${nameBroker(broker.nodeId)} at ${formatServer(broker)}`),
    ),
  );
}
