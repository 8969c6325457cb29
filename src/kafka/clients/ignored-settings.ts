/** Finds the settings that have no effect on a client library, for the dry run and the run alike. */
import { isJavaSetting } from './java-settings.ts';
import type { ClientLibrary, ClientRole, ClientSettings } from './library.ts';
import { hasSetting, librdkafkaPrefix, toOwnNames } from './library-settings.ts';

export interface IgnoredSettings {
  client: string;
  /** As they were given. */
  names: string[];
  /** Completes "because …". */
  reason: string;
}

type SettingsByRole = Readonly<Record<ClientRole, ClientSettings>>;

/** @param names one without the prefix `producer.` or `consumer.` is in effect if either client uses it */
export function findIgnoredSettings(
  library: ClientLibrary,
  names: readonly string[],
  settings: SettingsByRole,
): IgnoredSettings[] {
  const byReason = Map.groupBy(names, (name) => explainIgnored(library, name, settings));
  return [...byReason].flatMap(([reason, names]) =>
    reason === undefined ? [] : { client: library.name, names, reason },
  );
}

function explainIgnored(
  library: ClientLibrary,
  written: string,
  settings: SettingsByRole,
): string | undefined {
  const [, only, given = ''] = /^(?:(producer|consumer)\.)?(.*)/s.exec(written)!;
  const [name] = Object.keys(toOwnNames(library, { [given]: '' }));
  if (name === undefined) return 'the file is for librdkafka, where the name has another meaning';
  const users = (['producer', 'consumer'] as const)
    .filter((role) => (only ?? role) === role && library[role === 'producer' ? 'write' : 'read'])
    .filter((role) => (library.javaVersion ? isJavaSetting(role, name) : hasSetting(library, role, name)));
  if (users.length === 0) return 'kafka-chaos knows no such setting for this client';
  const reasons = users.map((role) => library.explainOverride?.(name, settings[role]));
  return reasons.includes(undefined) ? undefined : reasons[0];
}

/** The name as the team's file has it. */
export const formatSettingName = (name: string): string => name.replace(librdkafkaPrefix, '');

export const describeIgnored = ({ client, names, reason }: IgnoredSettings): string =>
  `${client} ignores ${names.map(formatSettingName).join(', ')}, because ${reason}`;
