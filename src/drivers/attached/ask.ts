/**
 * Pings a service from this machine, like the program of hosts does it in the network of a node
 * (compose/fault-tools/node-host/ping.go).
 */

import { connect, isIP } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { getBudget } from '../../kafka/requests/budget/broker-budget.ts';
import { splitAddress, type Tls } from '../../model/cluster/access.ts';
import type { PingOptions, PingResult } from '../../model/cluster/ping.ts';
import { tlsOptions } from '../../model/cluster/tls-options.ts';

const textLimit = 2_048;
/** A ping only waits for other pings, which end sooner. */
const turnWithinMs = 60_000;

/** The result of a ping that got no connection. */
export const unreachable: Readonly<PingResult> = {
  answer: 'unreachable',
  connectMs: null,
  firstMs: null,
  lastMs: null,
  closedMs: null,
  reset: false,
  bytes: 0,
  reads: 0,
  text: '',
};

/**
 * Like `ask`, but within the budget of a broker. The wait for its turn does not count towards the timeout.
 */
export async function askBroker(...ping: Parameters<typeof ask>): Promise<PingResult> {
  const permit = await getBudget(ping[0]).waitForTurn({ timeoutMs: turnWithinMs, priority: 'ping' });
  try {
    const result = await ask(...ping);
    if (result.answer === 'bytes') permit.completeHandshake();
    return result;
  } finally {
    permit.release();
  }
}

/**
 * Returns when the connection is closed, the answer pauses for `idleMs`, or `timeoutMs` are over.
 * @param tls sends the request inside TLS, because a load balancer that terminates TLS completes handshakes
 *   while its broker is down
 */
export function ask(
  address: string,
  request: Buffer,
  { timeoutMs, idleMs }: Omit<PingOptions, 'request'>,
  tls?: Tls,
): Promise<PingResult> {
  const beganMs = performance.now();
  const sinceMs = () => Math.round((performance.now() - beganMs) * 1_000) / 1_000;
  const result: PingResult = { ...unreachable };
  const { promise, resolve } = Promise.withResolvers<PingResult>();
  const { host, port } = splitAddress(address);
  const serverName = isIP(host) === 0 && { servername: host };
  // A ping carries no secret, and a broker with an invalid certificate is alive.
  const socket = tls
    ? connectTls({ host, port, ...serverName, ...tlsOptions(tls), rejectUnauthorized: false })
    : connect({ host, port });
  const end = () => {
    clearTimeout(limit);
    clearTimeout(idle);
    socket.destroy();
    resolve(result);
  };
  const limit = setTimeout(end, timeoutMs);
  let idle: NodeJS.Timeout | undefined;
  socket.once('connect', () => {
    result.connectMs = sinceMs();
    result.answer = 'silent';
    socket.write(request);
  });
  socket.on('data', (data) => {
    result.answer = 'bytes';
    result.firstMs ??= sinceMs();
    result.lastMs = sinceMs();
    result.bytes += data.length;
    result.reads++;
    result.text = (result.text + data.toString('utf8')).slice(0, textLimit);
    clearTimeout(idle);
    idle = setTimeout(end, idleMs);
  });
  const closed = (reset: boolean) => {
    result.closedMs = sinceMs();
    result.reset = reset;
    if (result.firstMs === null) result.answer = reset ? 'reset' : 'closed';
    end();
  };
  socket.once('end', () => closed(false));
  socket.once('error', (error: NodeJS.ErrnoException) => {
    // An alert of TLS is an answer.
    if (error.code?.startsWith('ERR_SSL_')) result.answer = 'bytes';
    else if (result.connectMs !== null) return closed(true);
    if (error.code === 'ECONNREFUSED') result.answer = 'refused';
    end();
  });
  return promise;
}
