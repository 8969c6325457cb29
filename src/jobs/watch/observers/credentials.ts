/** Follows a change that replaces the CA, or the certificate or the password of the watch. */
import { statSync } from 'node:fs';
import { readSources, type Sources } from '../../../drivers/attached/access.ts';
import { platformaticError } from '../../../kafka/requests/client-errors.ts';
import { explainRefusal } from '../../../kafka/requests/explain-refusal.ts';
import type { Access } from '../../../model/cluster/access.ts';
import { renewTls } from '../../../model/cluster/tls-options.ts';
import type { ObserverContext } from './context.ts';

const pauseNs = 5e9;

const listCertificates = (pem: string): string[] =>
  pem.match(/-----BEGIN [^-]+-----[^-]+-----END [^-]+-----/g) ?? [];

/**
 * @param access is changed in place, because all clients of the watch share it
 * @returns a function to call with the error of each failed connection. It never throws.
 */
export function followCredentials(
  { clock, emit, signal }: ObserverContext,
  sources: Sources,
  access: Access,
): (error: Error) => Promise<void> {
  const renew = async (): Promise<void> => {
    // A pipe can be read only once.
    if (sources.clientConfig !== undefined && !statSync(sources.clientConfig).isFile()) return;
    const { tls, login } = await readSources(sources, access.bootstrapServers, () => {});
    if (access.login && login) Object.assign(access.login, login);
    if (!access.tls || !tls || signal.aborted) return;
    const known = access.tls.ca;
    const added = listCertificates(tls.ca).filter((each) => !known.includes(each));
    if (added.length === 0 && tls.certificate === access.tls.certificate) return;
    // The brokers that have not restarted yet still need the old CA.
    renewTls(access.tls, { ...tls, ca: [...added, known].join('\n') });
    if (added.length > 0) emit({ kind: 'ca-renewed' });
  };
  let dueNs = 0;
  return async (error) => {
    // With TLS 1.3, a rejected client certificate can look like any closed connection.
    const mayBeRejected =
      access.tls?.certificate !== undefined &&
      /^(ERR_SSL_|CONNECTION_CLOSED)/.test(platformaticError(error).name);
    if (!mayBeRejected && explainRefusal(error, access) === undefined) return;
    if (clock.now() < dueNs || signal.aborted) return;
    dueNs = Infinity;
    // The change may be halfway through writing the files.
    await renew().catch(() => {});
    dueNs = clock.now() + pauseNs;
  };
}

/** Like `explainRefusal`, but without the causes that lock out every client. */
export const explainOwnRefusal = (error: Error, access: Access): string | undefined =>
  ['CERT_HAS_EXPIRED', 'NO_TOKEN'].includes(platformaticError(error).name)
    ? undefined
    : explainRefusal(error, access);
