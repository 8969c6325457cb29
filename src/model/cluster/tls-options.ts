/** TLS settings as Node's sockets take them. */
import { createSecureContext, type SecureContext, type ConnectionOptions as TlsOptions } from 'node:tls';
import type { Tls } from './access.ts';

/** Hundreds of authorities take 50 ms to read, for which connections must not wait. */
const contexts = new WeakMap<Tls, SecureContext>();

function getContext(tls: Tls): SecureContext {
  const { ca, certificate, key } = tls;
  return contexts.getOrInsertComputed(tls, () =>
    createSecureContext({
      ca,
      // Like Java, which trusts a store that has only an intermediate authority.
      allowPartialTrustChain: true,
      ...(certificate !== undefined && { cert: certificate }),
      ...(key !== undefined && { key }),
    }),
  );
}

/**
 * Gives new certificates to all clients of this process that use `tls`, from their next connection on.
 * @throws Error if they are unusable; nothing changes then
 */
export function renewTls(tls: Tls, renewed: Tls): void {
  contexts.set(tls, getContext(renewed));
  Object.assign(tls, renewed);
}

export function tlsOptions(tls: Tls): TlsOptions {
  const { checksHostName, trustsAnybody } = tls;
  // An unusable key must fail here, and not inside a client library.
  getContext(tls);
  return {
    // Client libraries keep these options, and read them for each connection.
    get secureContext() {
      return getContext(tls);
    },
    ...(trustsAnybody && { rejectUnauthorized: false }),
    ...(!checksHostName && { checkServerIdentity: () => undefined }),
  };
}
