/**
 * Checks that an application that starts after the change gets in. Open connections survive a changed
 * password or a dead load balancer.
 */

import { statSync } from 'node:fs';
import pRetry from 'p-retry';
import { UsageError } from '../../../base/errors.ts';
import { accessAt } from '../../../drivers/attached/access.ts';
import { openAdmin } from '../../../kafka/requests/admin.ts';
import { explainRefusal } from '../../../kafka/requests/explain-refusal.ts';
import { fetchMetadata, formatServer } from '../../../kafka/requests/request.ts';
import { type Access, accessThrough, hasLogin } from '../../../model/cluster/access.ts';
import { TokenError, TokenRefusedError } from '../../../model/cluster/token-login.ts';
import { nameBroker } from '../../../model/cluster/watched.ts';
import type { NewClient } from '../events.ts';
import type { WatchPlan } from '../plan.ts';

/** A load balancer may still send some connections to a broker that has just restarted. */
const retries = { retries: 4, minTimeout: 500, maxTimeout: 2_000 };

/** A broker has answered, and has refused the login or the certificate. */
class RefusalError extends Error {}

/**
 * The change may have replaced the password or the certificates in the file. A new client also needs a token
 * of its own.
 * @param known is used if the file is gone, or was a pipe that can be read only once
 * @returns an access with the addresses that the user gave, and no others
 * @throws TokenError, or UsageError if the change has made the file unusable
 */
export async function readAccessAgain(
  { clientConfig, kubernetes, cluster }: WatchPlan,
  known: Access,
): Promise<Access> {
  const security = await accessAt(cluster.addresses, { clientConfig, kubernetes }, () => {}).catch(
    (error) => {
      // A Secret that cannot be read says nothing about the brokers.
      if (kubernetes?.strimzi && !(error instanceof TokenError)) throw new UsageError(error.message);
      if (error instanceof TokenError || statSync(clientConfig!, { throwIfNoEntry: false })?.isFile())
        throw error;
      return known;
    },
  );
  return { ...security, bootstrapServers: cluster.addresses };
}

/** @param isHealthy if not, it tries only once */
export async function tryNewClient(
  readAccess: () => Promise<Access>,
  isHealthy: boolean,
  signal: AbortSignal,
): Promise<NewClient> {
  let isWithLogin = true;
  const connect = async () => {
    const access = await readAccess();
    isWithLogin = hasLogin(access);
    await connectToAllBrokers(access);
  };
  try {
    await pRetry(connect, { ...retries, ...(!isHealthy && { retries: 0 }), signal });
    return { result: 'connected', hasLogin: isWithLogin };
  } catch (error) {
    signal.throwIfAborted();
    const isRefused = error instanceof RefusalError || error instanceof TokenRefusedError;
    const isUntested = error instanceof TokenError || error instanceof UsageError;
    const result = isRefused ? 'refused' : isUntested ? 'untested' : 'unreachable';
    return { result, hasLogin: isWithLogin, error: (error as Error).message };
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
