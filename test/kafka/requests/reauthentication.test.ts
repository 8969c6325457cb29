import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { type Connection, Writer } from '@platformatic/kafka';
import { expect, onTestFinished, test, vi } from 'vitest';
import { brokerConnections } from '../../../src/kafka/requests/broker-connections.ts';
import { explainRefusal } from '../../../src/kafka/requests/explain-refusal.ts';
import type { Access } from '../../../src/model/cluster/access.ts';
import { TokenError, type TokenLogin } from '../../../src/model/cluster/token-login.ts';

const apiKeys = { handshake: 17, versions: 18, authenticate: 36 };

/** Connects to a broker that knows only the requests of a login, and accepts only the token "valid". */
async function connect(getToken: TokenLogin['getToken'], sessionMs = 3_600_000n) {
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    sockets.push(socket);
    socket.on('data', (request: Buffer) => {
      const key = request.readInt16BE(4);
      const writer = Writer.create().appendInt32(request.readInt32BE(8)).appendInt16(0);
      if (key === apiKeys.versions)
        writer.appendInt32(1).appendInt16(apiKeys.authenticate).appendInt16(1).appendInt16(1).appendInt32(0);
      else if (key === apiKeys.handshake) writer.appendInt32(1).appendString('OAUTHBEARER', false);
      else {
        const challenge = request.includes('Bearer valid\x01cluster=one') ? '' : '{"status":"invalid_token"}';
        writer.appendString(null, false).appendBytes(Buffer.from(challenge), false).appendInt64(sessionMs);
      }
      socket.write(writer.prependLength().buffer);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const access: Access = {
    bootstrapServers: [`127.0.0.1:${(server.address() as AddressInfo).port}`],
    tokenLogin: { getToken, extensions: { cluster: 'one' } } as Partial<TokenLogin> as TokenLogin,
  };
  const connections = brokerConnections(access, { clientId: 'test' });
  onTestFinished(async () => {
    vi.useRealTimers();
    await connections.close();
    server.close();
  });
  const take = (): Promise<Connection> => connections.sendToAny(async (connection) => connection);
  return { sockets, take, explain: () => take().catch((error) => explainRefusal(error, access)) };
}

test('a connection stays in use while it logs in again', async () => {
  const { take } = await connect(async () => 'valid');
  const connection = await take();
  connection.reauthenticate();
  expect(await take()).toBe(connection);
  // Requests are sent only after the login.
  expect(connection.isConnected()).toBe(true);
});

test('a connection that the broker has closed leaves no timer', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { sockets, take } = await connect(async () => 'valid');
  const connection = await take();
  expect(vi.getTimerCount()).toBe(1);
  sockets[0]!.end();
  await once(connection, 'close');
  expect(vi.getTimerCount()).toBe(0);
});

test('a token that is valid for a year needs no second login', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const { take } = await connect(async () => 'valid', 365n * 24n * 3_600_000n);
  const reauthenticate = vi.spyOn(await take(), 'reauthenticate').mockImplementation(() => {});
  vi.advanceTimersByTime(24 * 3_600_000);
  expect(reauthenticate).not.toHaveBeenCalled();
});

test('a rejected token is no successful login', async () => {
  const { explain } = await connect(async () => 'forged');
  expect(await explain()).toMatch(/^rejected the token/);
});

test('a broker is not blamed if there is no token', async () => {
  const { explain } = await connect(() => Promise.reject(new TokenError('the login service is down')));
  expect(await explain()).toBe('requires a token, but the login service is down');
});
