/** Ends the TLS of a service's connections in front of Toxiproxy, so that faults can read its requests. */
import { once } from 'node:events';
import { type AddressInfo, connect } from 'node:net';
import { pipeline } from 'node:stream';
import { createServer, type TlsOptions } from 'node:tls';

/**
 * Forwards the decrypted connections to a port on 127.0.0.1, until `signal` aborts.
 * @returns the port on 127.0.0.1 that accepts TLS
 */
export async function endTls(options: TlsOptions, port: number, signal: AbortSignal): Promise<number> {
  const host = '127.0.0.1';
  const server = createServer({ ...options, noDelay: true }, (client) => {
    const proxy = connect({ host, port, noDelay: true });
    const close = (): void => {
      client.destroy();
      proxy.destroy();
    };
    pipeline(client, proxy, close);
    pipeline(proxy, client, close);
  });
  await once(server.listen({ host, port: 0, signal }).unref(), 'listening');
  return (server.address() as AddressInfo).port;
}
