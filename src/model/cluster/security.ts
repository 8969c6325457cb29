/**
 * What protects the listeners of a cluster that kafka-chaos boots, in Kafka's own names:
 * `SASL_SSL:SCRAM-SHA-512`.
 */
import { UsageError } from '../../base/errors.ts';
import { type Mechanism, mechanisms, type SecurityProtocol } from './access.ts';
import { compareVersions, type Mode } from './mode.ts';

export interface Security {
  protocol: SecurityProtocol;
  /** Of the login, if the protocol has one. */
  mechanism?: Mechanism;
}

const protocols = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'] as const satisfies SecurityProtocol[];
const open: Security = { protocol: 'PLAINTEXT' };

/** @throws UsageError if Kafka has no such protocol, or the mechanism is missing or not supported */
export function parseSecurity(text: string): Security {
  const [name = '', login] = text.trim().toUpperCase().split(':');
  const protocol = protocols.find((each) => each === name);
  const mechanism = mechanisms.find((each) => each === login);
  const needsLogin = name.startsWith('SASL');
  if (protocol !== undefined && (needsLogin ? mechanism !== undefined : login === undefined))
    return { protocol, ...(mechanism !== undefined && { mechanism }) };
  throw new UsageError(
    `"${text}" is not a valid security setting; use ${protocols.slice(0, 2).join(', ')}, or SASL_SSL or SASL_PLAINTEXT with a mechanism (${mechanisms.join(', ')}), for example SASL_SSL:SCRAM-SHA-512`,
  );
}

export interface ClusterSettings {
  readonly cluster?: Readonly<Record<string, string>>;
}

/**
 * Security is a setting of the cluster, so that results name it, and runs with and without it can be
 * compared.
 */
export function getSecurity({ cluster = {} }: ClusterSettings): Security {
  return cluster.security === undefined ? open : parseSecurity(cluster.security);
}

/** @throws UsageError if a cluster of this mode and version cannot have the security */
export function rejectUnsupportedSecurity(mode: Mode, kafkaVersion: string, settings: ClusterSettings): void {
  const { mechanism } = getSecurity(settings);
  const hasScram = mode === 'zk' || mode === 'zk-to-kraft' || compareVersions(kafkaVersion, '3.5') >= 0;
  if (mechanism?.startsWith('SCRAM') && !hasScram) {
    throw new UsageError(
      `Kafka ${kafkaVersion} does not support ${mechanism} in KRaft mode; use Kafka 3.5 or newer, or SASL_SSL:PLAIN`,
    );
  }
}

/** Why a cluster lacks the abilities that depend on its security. */
export const missingForSecurity = {
  requests: 'requests are encrypted with TLS, so the proxy that injects request faults cannot read them',
  acls: 'the brokers do not authenticate clients, so ACLs do not apply; use --security SSL',
  certificates: 'the brokers have no certificates; use --security SSL',
  logins: 'the clients do not use SCRAM; use --security SASL_SSL:SCRAM-SHA-512',
} as const;

/**
 * @returns why a cluster that boots with these settings will lack one of the abilities; undefined if security
 *   is no obstacle
 */
export function explainWrongSecurity(
  settings: ClusterSettings,
  needs: readonly string[],
): string | undefined {
  const { protocol, mechanism } = getSecurity(settings);
  const has = {
    requests: !protocol.endsWith('SSL'),
    acls: protocol !== 'PLAINTEXT',
    certificates: protocol.endsWith('SSL'),
    logins: mechanism?.startsWith('SCRAM'),
  };
  const names = Object.keys(has) as (keyof typeof has)[];
  const missing = names.find((name) => needs.includes(name) && !has[name]);
  return missing && missingForSecurity[missing];
}
