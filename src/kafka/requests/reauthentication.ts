/**
 * A broker limits the time of a login to `connections.max.reauth.ms`, and to the lifetime of a
 * token. @platformatic/kafka logs in again on the open connection before that time is over.
 */
import type { Connection } from '@platformatic/kafka';
import { platformatic } from './libraries.ts';

/**
 * Unlike `isConnected`, it is also true while the connection logs in again. The library holds most requests
 * back meanwhile.
 */
export const isOpen = (connection: Connection): boolean =>
  connection.isConnected() || connection.status === platformatic.ConnectionStatuses.REAUTHENTICATING;

/**
 * The library does not hold ApiVersions back, and a broker closes a connection that sends it in the middle of
 * a login.
 */
export async function waitForReauthentication(connection: Connection): Promise<void> {
  if (connection.status === platformatic.ConnectionStatuses.REAUTHENTICATING) await connection.ready();
}

/**
 * If the broker closes a connection, the library keeps the timer for the next login, and the process cannot
 * exit. Only `close` stops it.
 */
export function stopReauthenticationOnClose(connection: Connection): void {
  connection.on('close', () => connection.close(() => {}));
}
