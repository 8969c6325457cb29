/** How clients get into a cluster: its servers, TLS, and a login. Every client library gets this one value. */

export interface Access {
  /** `host:port` of each broker, in the order of the topology. The list of a watched cluster grows when brokers join. */
  bootstrapServers: readonly string[];
  /** Missing: plain text. */
  tls?: Tls;
  login?: Login;
}

/** Certificates and keys are PEM. */
export interface Tls {
  /** The authorities that are trusted. */
  ca: string;
  /** The client's own certificate with its chain, for brokers that demand one. */
  certificate?: string;
  /** The key of the certificate, not encrypted. */
  key?: string;
  /** Whether a broker's certificate has to name the broker's address. */
  checksHostName: boolean;
  /** Accepts any certificate: because the user wants it, or to repair a broker whose certificate is the problem. */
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

export function getProtocol({ tls, login }: Pick<Access, 'tls' | 'login'>): SecurityProtocol {
  if (login === undefined) return tls === undefined ? 'PLAINTEXT' : 'SSL';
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
