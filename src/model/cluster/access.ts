/**
 * How clients get into a cluster: its servers, TLS, and a login. Every client library gets this one value.
 */
import type { TokenLogin } from './token-login.ts';

export interface Access {
  /**
   * `host:port` of each broker, in the order of the nodes. For a watched cluster, the list grows when brokers
   * join.
   */
  bootstrapServers: readonly string[];
  /** Undefined if connections are not encrypted. */
  tls?: Tls;
  /** A login with a password. */
  login?: Login;
  /** A login with tokens (OAUTHBEARER). A client has at most one of the two logins. */
  tokenLogin?: TokenLogin;
}

/** TLS settings. Certificates and keys are in PEM format. */
export interface Tls {
  /** The trusted CA certificates. */
  ca: string;
  /** The client certificate with its chain, for brokers that require one. */
  certificate?: string;
  /** The unencrypted private key of the client certificate. */
  key?: string;
  /** Whether the client verifies that a broker's certificate matches the broker's host name. */
  checksHostName: boolean;
  /**
   * Accepts any certificate, either because the user asked for that or to repair a broker that has an invalid
   * certificate.
   */
  trustsAnybody?: boolean;
}

export const mechanisms = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;
export type Mechanism = (typeof mechanisms)[number];

export interface Login {
  mechanism: Mechanism;
  username: string;
  password: string;
}

export type SecurityProtocol = 'PLAINTEXT' | 'SSL' | 'SASL_PLAINTEXT' | 'SASL_SSL';

/** @returns the SASL mechanism; undefined if the client does not log in */
export const getMechanism = ({ login, tokenLogin }: Pick<Access, 'login' | 'tokenLogin'>) =>
  tokenLogin === undefined ? login?.mechanism : 'OAUTHBEARER';

export const hasLogin = (access: Pick<Access, 'login' | 'tokenLogin'>): boolean =>
  getMechanism(access) !== undefined;

export function getProtocol({ tls, ...logins }: Omit<Access, 'bootstrapServers'>): SecurityProtocol {
  if (!hasLogin(logins)) return tls === undefined ? 'PLAINTEXT' : 'SSL';
  return tls === undefined ? 'SASL_PLAINTEXT' : 'SASL_SSL';
}

/** `[::1]:9092` and `localhost:9092`. An address without a port has the port NaN. */
export function splitAddress(address: string): { host: string; port: number } {
  const [, host = address, port] = /^\[?(.*?)\]?:(\d+)$/.exec(address) ?? [];
  return { host, port: Number(port) };
}

/** The same access, but only through these brokers. */
export const accessThrough = (access: Access, ...bootstrapServers: string[]): Access => ({
  ...access,
  bootstrapServers,
});
