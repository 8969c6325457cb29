import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { createServer as createTlsServer, type TlsOptions } from 'node:tls';

const host = '127.0.0.1';

/**
 * ApiVersions 49 from the client "kafka-chaos". A broker answers that it has no such version, and then treats
 * the connection as a new one, also before a login.
 */
const greeting = Buffer.from('000000190012003100000000000b6b61666b612d6368616f7300010100', 'hex');

/**
 * Forwards the decrypted connections to a port on 127.0.0.1, until `signal` aborts. The handshake waits for a
 * response of the broker, because clients have other timeouts for a handshake than for a request.
 * @returns the port on 127.0.0.1 that accepts TLS
 */
export async function terminateTls(options: TlsOptions, port: number, signal: AbortSignal): Promise<number> {
  /** By the port of the client. */
  const proxies = new Map<number | undefined, Socket>();
  const tls = createTlsServer(options, (client) => {
    const proxy = proxies.get(client.remotePort);
    const close = (): void => {
      client.destroy();
      proxy?.destroy();
    };
    if (proxy === undefined) return close();
    pipeline(client, proxy, close);
    pipeline(proxy, client, close);
  });
  const server = createServer({ noDelay: true }, (client) => {
    const { remotePort } = client;
    const proxy = connect({ host, port, noDelay: true });
    proxies.set(remotePort, proxy);
    const close = (): void => {
      if (proxies.get(remotePort) === proxy) proxies.delete(remotePort);
      client.destroy();
      proxy.destroy();
    };
    for (const socket of [client, proxy]) socket.on('error', close).on('close', close);
    greetBroker(client, proxy, () => tls.emit('connection', client));
  });
  await once(server.listen({ host, port: 0, signal }).unref(), 'listening');
  return (server.address() as AddressInfo).port;
}

function greetBroker(client: Socket, proxy: Socket, onResponse: () => void): void {
  // Only a socket that is read notices that its client has given up.
  const hello: Buffer[] = [];
  const keep = (data: Buffer): number => hello.push(data);
  let response = Buffer.alloc(0);
  const read = (data: Buffer): void => {
    response = Buffer.concat([response, data]);
    if (response.length < 4 || response.length < 4 + response.readInt32BE() || !client.readable) return;
    proxy.off('data', read);
    client.pause().off('data', keep).unshift(Buffer.concat(hello));
    onResponse();
  };
  client.on('data', keep);
  proxy.on('data', read).write(greeting);
}
