/** TLS and login as each client library wants them. */
import { isIP, connect as openTcp, type Socket } from 'node:net';
import {
  createSecureContext,
  connect as openTls,
  type SecureContext,
  type ConnectionOptions as TlsOptions,
} from 'node:tls';
import type { ConnectionOptions } from '@platformatic/kafka';
import type { ISocketFactory, KafkaConfig, SASLOptions } from 'kafkajs';
import type { Access, Tls } from '../cluster/access.ts';

/** Hundreds of authorities take 50 ms to read, for which connections must not wait. */
const contexts = new WeakMap<Tls, SecureContext>();

export function tlsOptions(tls: Tls): TlsOptions {
  const { ca, certificate, key, checksHostName, trustsAnybody } = tls;
  const secureContext =
    contexts.get(tls) ??
    createSecureContext({
      ca,
      // Like Java, which trusts a store that has only an intermediate authority.
      allowPartialTrustChain: true,
      ...(certificate !== undefined && { cert: certificate }),
      ...(key !== undefined && { key }),
    });
  contexts.set(tls, secureContext);
  return {
    secureContext,
    ...(trustsAnybody && { rejectUnauthorized: false }),
    ...(!checksHostName && { checkServerIdentity: () => undefined }),
  };
}

/** The library sends the host name of each connection as the server name (SNI), unless it is an IP address. */
export function platformaticSecurity({ tls, login }: Access): Pick<ConnectionOptions, 'tls' | 'sasl'> {
  return {
    ...(tls !== undefined && { tls: tlsOptions(tls) }),
    ...(login !== undefined && { sasl: login }),
  };
}

/** The options with which kafkajs finds the brokers, and gets in. */
export function kafkajsAccess({ bootstrapServers, tls, login }: Access): KafkaConfig {
  return {
    brokers: [...bootstrapServers],
    ...(tls !== undefined && { ssl: tlsOptions(tls) }),
    ...(login !== undefined && {
      sasl: { ...login, mechanism: login.mechanism.toLowerCase() } as SASLOptions,
    }),
  };
}

const keepAliveDelayMs = 60_000;

/** Opens a socket for kafkajs, as its own factory does. */
export function openSocket({ host, port, ssl, onConnect }: Parameters<ISocketFactory>[0]): Socket {
  const socket = ssl
    ? openTls({ host, port, ...(isIP(host) === 0 && { servername: host }), ...ssl }, onConnect)
    : openTcp({ host, port }, onConnect);
  return socket.setKeepAlive(true, keepAliveDelayMs);
}
