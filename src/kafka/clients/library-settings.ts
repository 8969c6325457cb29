/** Names of client settings. Users type those of the library or those of Kafka's Java client. */
import type { ClientLibrary, ClientRole, ClientSettings, LibrarySettings } from './library.ts';

export const listOwnNames = (settings: LibrarySettings): string[] =>
  Object.values(settings).map(([name]) => name);

/** Marks a name that Java has too, but that has librdkafka's meaning. Other libraries do not get it. */
export const librdkafkaPrefix = 'librdkafka.';

/**
 * Renames settings to the names of the library. A Java name that is another setting of the library keeps its
 * meaning in the library if a name that only the library has is beside it: then the settings were written for
 * the library.
 */
export function toOwnNames(
  { settings, homonyms = [], isProgram }: Pick<ClientLibrary, 'settings' | 'homonyms' | 'isProgram'>,
  typed: ClientSettings,
): ClientSettings {
  const known: LibrarySettings = { ...settings.producer, ...settings.consumer };
  const ownNames = new Set(listOwnNames(known));
  const areOwn = Object.keys(typed).some((name) => ownNames.has(name) && known[name] === undefined);
  return Object.fromEntries(
    Object.entries(typed).flatMap(([name, value]) => {
      if (name.startsWith(librdkafkaPrefix)) {
        const own = name.slice(librdkafkaPrefix.length);
        return isProgram || homonyms.includes(own) ? [[own, value]] : [];
      }
      const isOwn = areOwn && homonyms.includes(name);
      return [[isOwn ? name : (known[name]?.[0] ?? name), value]];
    }),
  );
}

export const omitOverridden = (
  { explainOverride }: ClientLibrary,
  settings: ClientSettings,
): ClientSettings =>
  Object.fromEntries(
    Object.entries(settings).filter(([name]) => explainOverride?.(name, settings) === undefined),
  );

export const explainOffsetReset = (name: string, settings: ClientSettings): string | undefined =>
  name === 'auto.offset.reset' && !/^(earliest|smallest|beginning)$/i.test(settings[name] ?? '')
    ? 'its consumer must start at the earliest offset, or skipped records would count as missing'
    : undefined;

/** What the library calls settings that have another name in the Java client, by their names there. */
export function mapToOwnNames({ settings }: ClientLibrary): Record<string, string> {
  const all = Object.entries({ ...settings.producer, ...settings.consumer });
  return Object.fromEntries(all.flatMap(([key, [name]]) => (key === name ? [] : [[key, name]])));
}

/** The numbers among the settings that an option of a library takes. */
export function pickNumbers(settings: ClientSettings, known: LibrarySettings): Record<string, number> {
  return Object.fromEntries(
    listOwnNames(known).flatMap((name) => {
      const value = Number(settings[name]);
      return Number.isNaN(value) ? [] : [[name, value]];
    }),
  );
}

/**
 * The timeouts of a library in ms, by the names of the Java client: its defaults, and those that were
 * changed.
 */
export function readTimeouts(
  library: ClientLibrary,
  role: ClientRole,
  changed: ClientSettings = {},
): Record<string, number> {
  const own = omitOverridden(library, toOwnNames(library, changed));
  const timeouts = Object.entries(library.settings[role]).flatMap(
    ([key, [name, defaultValue]]): [string, number][] => {
      const value = own[name] === undefined ? defaultValue : Number(own[name]);
      return key.endsWith('.ms') && value !== null ? [[key, value]] : [];
    },
  );
  return Object.fromEntries(timeouts);
}

/**
 * Whether a library has the setting, by either name. Only Kafka itself can tell for its Java clients: they
 * may have any.
 */
export function hasSetting(library: ClientLibrary, role: ClientRole, name: string): boolean {
  const { javaVersion, isProgram, listSettings } = library;
  if (javaVersion !== undefined || isProgram) return true;
  return isTranslated(library, role, name) || listSettings?.(role).has(name) === true;
}

/** Whether `settings` of the library has it. All of those are numbers. */
export const isTranslated = ({ settings }: ClientLibrary, role: ClientRole, name: string): boolean =>
  Object.hasOwn(settings[role], name) || listOwnNames(settings[role]).includes(name);
