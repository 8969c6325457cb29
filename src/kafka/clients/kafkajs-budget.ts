/**
 * Keeps a kafkajs client within the budget of each broker. kafkajs has no hook that could delay a connection
 * or a request, so this changes its class of connections. Clients under test are not affected: they must
 * behave as they do in production.
 */
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ISocketFactory } from 'kafkajs';
import type Connection from 'kafkajs/src/network/connection.js';
import { requirePackage } from '../../base/defer.ts';
import { once } from '../../base/memoize.ts';
import { getBudget, type Permit } from '../requests/budget/broker-budget.ts';
import { kafkajs } from '../requests/libraries.ts';

const budgetedFactories = new WeakSet<ISocketFactory>();

/** Applies the budget to the client that has this `socketFactory`. */
export function applyBudget(sockets: ISocketFactory): ISocketFactory {
  changeConnections();
  budgetedFactories.add(sockets);
  return sockets;
}

const connecting = new WeakMap<Connection, Promise<unknown>>();
const permits = new WeakMap<Connection, Permit>();

const changeConnections = once(() => {
  const { prototype } = requirePackage<typeof Connection>('kafkajs/src/network/connection.js');
  const { connect, send } = prototype;
  prototype.connect = function () {
    if (!budgetedFactories.has(this.socketFactory) || this.isConnected()) return connect.call(this);
    // kafkajs would open a socket for each caller.
    return connecting.getOrInsertComputed(this, () =>
      connectInTurn(this, connect).finally(() => connecting.delete(this)),
    );
  };
  prototype.send = async function (request) {
    if (!budgetedFactories.has(this.socketFactory)) return await send.call(this, request);
    const waitMs = getBudget(this.broker).reserveRequest();
    if (waitMs > 0) await sleep(waitMs);
    const response = await send.call(this, request);
    // kafkajs does not report the end of a login. It notes it right after the last response.
    if (permits.has(this)) setImmediate(completeLogin, this);
    return response;
  };
});

async function connectInTurn(connection: Connection, connect: Connection['connect']): Promise<void> {
  const { broker, connectionTimeout: timeoutMs } = connection;
  const abandon = () => connection.socket?.destroy(new Error('timeout'));
  const permit = await getBudget(broker)
    .waitForTurn({ timeoutMs, priority: 'urgent', abandon })
    .catch(() => Promise.reject(new kafkajs.KafkaJSConnectionError('Connection timeout', { broker })));
  const connected = connect.call(connection);
  const socket: Socket | undefined = connection.socket;
  socket?.once('close', permit.release);
  // kafkajs only closes its own half, and a frozen broker never closes the other one.
  socket?.once('finish', () => socket.destroy());
  try {
    await connected;
  } catch (error) {
    socket?.destroy();
    permit.release();
    throw error;
  }
  if (connection.sasl) permits.set(connection, permit);
  else permit.completeHandshake();
}

function completeLogin(connection: Connection): void {
  if (!connection.isAuthenticated()) return;
  permits.get(connection)?.completeHandshake();
  permits.delete(connection);
}
