/**
 * Keeps a kafkajs client within the budget of each broker. kafkajs has no hook that could delay a connection
 * or a request, so this changes its class of connections. Clients under test are not affected: they must
 * behave as they do in production.
 */
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import kafkajs, { type ISocketFactory } from 'kafkajs';
import Connection from 'kafkajs/src/network/connection.js';
import { getBudget, type Permit } from '../requests/budget/broker-budget.ts';

const budgetedFactories = new WeakSet<ISocketFactory>();

/** Applies the budget to the client that has this `socketFactory`. */
export function applyBudget(sockets: ISocketFactory): ISocketFactory {
  budgetedFactories.add(sockets);
  return sockets;
}

const { connect, send } = Connection.prototype;
const connecting = new WeakMap<Connection, Promise<unknown>>();
const permits = new WeakMap<Connection, Permit>();

Connection.prototype.connect = function () {
  if (!budgetedFactories.has(this.socketFactory) || this.isConnected()) return connect.call(this);
  // kafkajs would open a socket for each caller.
  return connecting.getOrInsertComputed(this, () =>
    connectInTurn(this).finally(() => connecting.delete(this)),
  );
};

async function connectInTurn(connection: Connection): Promise<void> {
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

Connection.prototype.send = async function (request) {
  if (!budgetedFactories.has(this.socketFactory)) return await send.call(this, request);
  const waitMs = getBudget(this.broker).reserveRequest();
  if (waitMs > 0) await sleep(waitMs);
  const response = await send.call(this, request);
  // kafkajs does not report the end of a login. It notes it right after the last response.
  if (permits.has(this)) setImmediate(completeLogin, this);
  return response;
};

function completeLogin(connection: Connection): void {
  if (!connection.isAuthenticated()) return;
  permits.get(connection)?.completeHandshake();
  permits.delete(connection);
}
