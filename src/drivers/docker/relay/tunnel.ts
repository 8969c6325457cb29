/** Carries TCP connections to the relay program (compose/fault-tools/relay/), as streams of HTTP/2. */
import { once } from 'node:events';
import { type ClientHttp2Session, connect, constants } from 'node:http2';
import { createServer, type Server, type Socket } from 'node:net';
import { duplexPair, type Readable, type Writable } from 'node:stream';

/** Waits until the relay program responds. */
export async function openTunnel(program: {
  input: Writable;
  output: Readable;
}): Promise<ClientHttp2Session> {
  const [near, far] = duplexPair();
  program.output.pipe(far).pipe(program.input);
  const session = connect('http://relay', {
    createConnection: () => near,
    settings: { initialWindowSize: 2 ** 20 },
    maxSessionMemory: 2_000,
  });
  // "close" follows every error.
  for (const each of [session, far]) each.on('error', () => {});
  program.input.once('close', () => session.destroy(new Error('the relay exited')));
  await once(session, 'remoteSettings');
  // Clients that do not read must not use up the window that all connections share.
  session.setLocalWindowSize(2 ** 30);
  return session;
}

/** Listens on 127.0.0.1, and forwards each connection to an address at the other end of the tunnel. */
export async function forwardPort(
  session: ClientHttp2Session,
  port: number,
  address: string,
): Promise<Server> {
  const options = { noDelay: true, allowHalfOpen: true };
  const server = createServer(options, (client) => forwardConnection(session, client, address));
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return server;
}

/** If the tunnel breaks, the connection stays open and silent: a client would blame Kafka for its end. */
function forwardConnection(session: ClientHttp2Session, client: Socket, address: string): void {
  const isBroken = () => session.destroyed || session.closed;
  client.on('error', () => {});
  if (isBroken()) return;
  const stream = session.request({ ':method': 'CONNECT', ':authority': address });
  const end = () => isBroken() || client.destroySoon();
  stream.on('error', end).once('end', end);
  client.once('close', () => stream.close(constants.NGHTTP2_CANCEL));
  client.pipe(stream).pipe(client, { end: false });
}
