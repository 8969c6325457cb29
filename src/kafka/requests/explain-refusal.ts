/** Why a broker and a client do not get together, in one sentence: certificates and logins. */
import type { PeerCertificate } from 'node:tls';
import { type Access, getMechanism, getProtocol } from '../../model/cluster/access.ts';
import { platformaticError } from './client-errors.ts';

type Explain = (access: Access, error: Error) => string;

const untrusted: Explain = () =>
  'has a certificate signed by a CA that is not in the trust store (ssl.truststore.location)';
const needsCertificate: Explain = ({ tls }) =>
  tls?.certificate === undefined
    ? 'requires a client certificate, but none is configured (ssl.keystore.location)'
    : 'rejected the client certificate (ssl.keystore.location)';

export const tokenRejection =
  "rejected the token (the broker's log has the reason, such as a wrong audience, issuer or permission)";

/** By Node's and Kafka's names of the errors. */
const explanations: Readonly<Record<string, Explain>> = {
  CERT_HAS_EXPIRED: () => 'has an expired certificate',
  CERT_NOT_YET_VALID: () => 'has a certificate that is not valid yet; check the clocks of both machines',
  ERR_TLS_CERT_ALTNAME_INVALID: (_, error) => {
    const { cert } = findRoot(error) as { cert?: PeerCertificate };
    const names = cert?.subjectaltname?.replaceAll(/DNS:|IP Address:/g, '');
    return `has a certificate that is valid for ${names ?? 'no host name'}, not for this address; connect to a name in the certificate, or set ssl.endpoint.identification.algorithm to an empty value ("none" for librdkafka)`;
  },
  SELF_SIGNED_CERT_IN_CHAIN: untrusted,
  DEPTH_ZERO_SELF_SIGNED_CERT: untrusted,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: untrusted,
  UNABLE_TO_GET_ISSUER_CERT: untrusted,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: untrusted,
  CERT_SIGNATURE_FAILURE: untrusted,
  ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED: needsCertificate,
  ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE: needsCertificate,
  'ERR_SSL_SSL/TLS_ALERT_HANDSHAKE_FAILURE': needsCertificate,
  'ERR_SSL_SSL/TLS_ALERT_BAD_CERTIFICATE': needsCertificate,
  UNSUPPORTED_SASL_MECHANISM: (access) =>
    `does not have the SASL mechanism ${getMechanism(access)} enabled (sasl.mechanism)`,
  SASL_AUTHENTICATION_FAILED: ({ login }) =>
    login === undefined ? tokenRejection : `rejected the password for ${login.username}`,
  NO_TOKEN: (_, error) => `requires a token, but ${findRoot(error).message}`,
  UNSUPPORTED_VERSION: (_, { message }) => message.replace(/^the broker /, ''),
  ILLEGAL_SASL_STATE: (access) =>
    `does not use SASL, but the client is configured for ${getProtocol(access)}`,
};

/** The error that the others wrap. */
const findRoot = (error: Error): Error => (error.cause instanceof Error ? findRoot(error.cause) : error);

/** @returns what the broker does, to follow its address; undefined for other errors */
export function explainRefusal(error: Error, access: Access): string | undefined {
  return explanations[platformaticError(error).name]?.(access, error);
}
