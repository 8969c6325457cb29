/** What advice about timeouts starts from, and how a setting is found in it. */
import { UsageError } from '../../../base/errors.ts';
import type { StandingMode } from '../../../model/cluster/mode.ts';
import type { Settings } from '../../../model/cluster/settings.ts';

export const advisedLibraries = ['java', 'librdkafka', 'kafkajs'] as const;
export type ClientRole = 'producer' | 'consumer';
type Spelling = readonly [name: string, defaultValue: number | null];

export interface Situation {
  mode: StandingMode;
  library: (typeof advisedLibraries)[number];
  /** The longest time for which a healthy broker or client freezes. */
  pauseMs: number;
  /** What the team's producers are known to use: its own transactions, or those of Kafka Streams. */
  transactions?: 'own' | 'streams' | undefined;
  /** The team's values. Those of clients have the names of the library. */
  settings: Settings;
  /** The library's names and defaults, by the names of the Java client. */
  spellings: Readonly<Record<ClientRole, Readonly<Record<string, Spelling>>>>;
}

export interface Setting {
  role: 'controller' | 'broker' | 'zookeeper' | ClientRole;
  /** As Kafka's documentation has it. */
  key: string;
  /** As the team's library has it. */
  name: string;
  /** The team's value, or else the default. */
  current: number;
  /** Producers without transactions must not get it. */
  isForTransactions?: true;
  /** Kafka Streams reads it, and not one of its clients. */
  isOfStreams?: true;
  /** The library derives `current` from another timeout, so the advice must replace it with a fixed value. */
  isDerived?: true;
}

export type FindSetting = (situation: Situation) => Setting;

/** @param kafkaDefault applies unless the library has another default */
export const setting =
  (role: Setting['role'], key: string, kafkaDefault: number): FindSetting =>
  ({ settings, spellings }) => {
    const isOfClient = role === 'producer' || role === 'consumer';
    const [name, ownDefault] = (isOfClient && spellings[role][key]) || [key, null];
    const written = settings[role]?.[name]?.trim();
    if (written !== undefined && !/^\d{1,19}$/.test(written))
      throw new UsageError(`the ${role} setting ${name} must be a whole number, without a unit or a comment`);
    return { role, key, name, current: Number(written ?? ownDefault ?? kafkaDefault) };
  };

/**
 * With the group protocols of KIP-848 and KIP-1071, the brokers decide the timeouts of consumers.
 * @returns undefined for the classic protocol
 */
export const findNewGroupProtocol = ({ settings }: Situation): string | undefined =>
  ['consumer', 'streams'].find(
    (name) => name === settings.consumer?.['group.protocol']?.trim().toLowerCase(),
  );

/** The default is that of ZooKeeper's sample configuration. */
export const getTickMs = (situation: Situation): number =>
  setting('zookeeper', 'tickTime', 2_000)(situation).current;
