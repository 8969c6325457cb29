/** Sets the produce quota of a client id, and asks the brokers whether they throttle that client. */

import type { Connection } from '@platformatic/kafka';
import type { Quotas } from '../../model/cluster/abilities/security.ts';
import type { Access } from '../../model/cluster/access.ts';
import type { ByName, Properties } from '../../model/cluster/description.ts';
import { openAdmin } from './admin.ts';
import { sendRequest } from './apis.ts';
import { type Request, requestTimeoutMs, sendWithRetries } from './request.ts';

const key = 'producer_byte_rate' as const;

const toEntities = (clientId: string) => [{ entityType: 'client-id' as const, entityName: clientId }];

export function controlQuotas(access: Access): Quotas {
  const send = async <T>(failure: string, request: Request<T>): Promise<T> => {
    await using admin = openAdmin(access, 'kafka-chaos');
    return await sendWithRetries(admin.connections, 'any', failure, request);
  };
  return {
    async has(clientId) {
      const quotas = await send('the quotas cannot be read', fetchQuotas);
      return quotas[describeEntity(toEntities(clientId))]?.[key] !== undefined;
    },
    async set(clientId, value) {
      const change = value === null ? { key, remove: true as const } : { key, value, remove: false as const };
      await send(`the quota of ${clientId} cannot be changed`, (connection) =>
        sendRequest(
          connection,
          'AlterClientQuotas',
          [{ entities: toEntities(clientId), ops: [change] }],
          false,
        ),
      );
    },
    async measureThrottleMs(clientId) {
      // All connections of a client id share its quota, so a request without records gets the client's
      // throttle time. The broker then mutes the connection, so each measurement needs a new one.
      await using admin = openAdmin(access, clientId);
      const responses = await Promise.allSettled(
        access.bootstrapServers.map((server) =>
          admin.connections.send(server, (connection) =>
            sendRequest(connection, 'Produce', 1, requestTimeoutMs, []),
          ),
        ),
      );
      return responses.flatMap((each) =>
        each.status === 'fulfilled' && typeof each.value === 'object' ? [each.value.throttleTimeMs] : [],
      );
    },
  };
}

export async function fetchQuotas(connection: Connection): Promise<ByName<Properties>> {
  // No filter, and not strict: all entities.
  const { entries } = await sendRequest(connection, 'DescribeClientQuotas', [], false);
  return Object.fromEntries(
    (entries ?? []).map(({ entity, values }) => [
      describeEntity(entity),
      Object.fromEntries(values.map(({ key, value }) => [key, value])),
    ]),
  );
}

/** The entity of a quota: "client-id c, user <default>". */
export function describeEntity(
  entity: readonly { entityType: string; entityName?: string | null | undefined }[],
): string {
  return entity
    .map(({ entityType, entityName }) => `${entityType} ${entityName ?? '<default>'}`)
    .sort()
    .join(', ');
}
