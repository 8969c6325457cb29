/** TLS settings as Node's sockets take them. */
import { createSecureContext, type SecureContext, type ConnectionOptions as TlsOptions } from 'node:tls';
import type { Tls } from './access.ts';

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
