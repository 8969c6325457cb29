/** What advice has to know about a client library. The key of a setting is its name in the Java client. */

export type CodeRemedy =
  | 'await-send'
  | 'commit-after-handling'
  | 'retry-send'
  | 'survive-failed-commit'
  | 'acks-all'
  | 'keep-order'
  | 'read-committed'
  | 'start-at-earliest'
  | 'close-on-shutdown'
  | 'commit-on-revoke'
  | 'slow-handler'
  | 'restart-consumer'
  | 'skip-invalid'
  | 'watch-partitions'
  | 'refresh-metadata';

export type ClientRole = 'producer' | 'consumer';

/** A key that ends in `.ms` is a duration. One that begins with `enable.` is a flag: 0 or 1. */
export type LibrarySettings = Record<ClientRole, Record<string, readonly [name: string, byDefault: number]>>;

export type CompanionKey =
  | 'metadata.max.age.ms'
  | 'metadata.min.age.ms'
  | 'produce.timeout.ms'
  | 'enable.idempotence'
  | 'enable.api.versions'
  | 'retries';

/** How a library recovers from the failure of a broker, where that differs from the Java client. */
export interface Recovery {
  /**
   * How many more request timeouts it can spend on a silent broker after the failover, because it connects
   * to that broker again, or asks it for the new leader.
   */
  furtherWaits?: number;
  /** It can lose its membership with its coordinator, and then waits for its own old session to expire. */
  canLoseMembership?: true;
  /** It fails or refuses to join a group unless its request timeout is above its session timeout. */
  isSessionBelowRequest?: true;
  /** Values without which its request timeouts do not limit the wait for a silent broker. */
  companions?: Partial<Record<ClientRole, Partial<Record<CompanionKey, number>>>>;
  /** What to do if it always turns to its first bootstrap broker, which no timeout changes. */
  avoidFirstBroker?: string;
}

export interface Library {
  title: string;
  /** Its name in ApiVersions requests. */
  software?: RegExp;
  /** Its default client id. The first group is the version. */
  clientId?: RegExp;
  settings: LibrarySettings;
  /** The setting whose value its Produce requests have as their timeout. */
  produceTimeoutKey?: string;
  /** Its fetches ask the broker to respond this long before the request times out. */
  fetchMarginMs?: number;
  isIdempotent?: boolean;
  /** By default, a running consumer never looks for new partitions. */
  ignoresNewPartitions?: true;
  recovery?: Recovery;
  /** What differs in the versions that match. */
  earlier?: { versions: RegExp } & Pick<Library, 'settings' | 'recovery' | 'isIdempotent'>;
  /** Missing if values are plain numbers. */
  formatValue?(value: number, key: string): string;
  /** Missing if a setting has the form name=value. */
  spell?(name: string, value: string): string;
  /** What begins a comment. Default: `#`. */
  commentSign?: '//';
  /** Each completes "In <title>, …". It asks only to check a setting that may be in effect already. */
  remedies: Partial<Record<CodeRemedy, string>>;
}

export const isFlag = (key: string): boolean => key.startsWith('enable.');

export function formatGoValue(value: number, key: string): string {
  if (!key.endsWith('.ms')) return `${isFlag(key) ? value === 1 : value}`;
  return value % 1_000 === 0 ? `${value / 1_000}*time.Second` : `${value}*time.Millisecond`;
}

export const formatPythonValue = (value: number, key: string): string =>
  `${isFlag(key) ? ['False', 'True'][value] : value}`;
