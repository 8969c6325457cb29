import { UsageError } from '../../base/errors.ts';
import { clientRoles } from '../../model/cluster/team-client.ts';
import type { ClientLibrary, ClientRole, ClientSettings } from './library.ts';
import { hasSetting, isTranslated, listOwnNames } from './library-settings.ts';

/** @throws UsageError if none of the libraries has the setting */
function requireSetting(role: ClientRole, name: string, libraries: readonly ClientLibrary[]): void {
  if (libraries.some((library) => hasSetting(library, role, name))) return;
  // Only an installed package tells which settings librdkafka has.
  for (const { requireInstalled } of libraries) requireInstalled?.();
  const supported = libraries.map(({ name, settings, listSettings }) => {
    const others = listSettings === undefined ? '' : ' and others';
    return `${name} supports ${listOwnNames(settings[role]).join(', ')}${others}`;
  });
  throw new UsageError(
    `--set ${role}:${name}: none of the selected clients supports this setting; ${supported.join('; ')}`,
  );
}

/**
 * Checks the settings of `--set`.
 * @param libraries those of the applications
 * @param defaultLibrary the library of the group that every run has
 * @throws UsageError if no library has such a setting, or the value is not a number
 */
export function checkClientSettings(
  settings: Partial<Record<ClientRole, ClientSettings>>,
  libraries: readonly ClientLibrary[],
  defaultLibrary: ClientLibrary,
): void {
  const writers = libraries.filter(({ write }) => write !== undefined);
  if (Object.keys(settings.producer ?? {}).length > 0 && writers.length === 0) {
    throw new UsageError(
      '--set producer:… has no effect, because no client library in this run produces records; add one with --client',
    );
  }
  const users = { producer: writers, consumer: [...new Set([defaultLibrary, ...libraries])] };
  for (const role of clientRoles) {
    for (const [name, value] of Object.entries(settings[role] ?? {})) {
      requireSetting(role, name, users[role]);
      const isNumber = users[role].some(
        (library) => library.javaVersion === undefined && isTranslated(library, role, name),
      );
      const number = value.trim() === '' ? Number.NaN : Number(value);
      if (isNumber && !(number >= 0 && number < Infinity)) {
        throw new UsageError(`--set ${role}:${name}=${value}: expected a number of at least 0`);
      }
      // Java clients have settings where -1 means never.
      const hasJava = users[role].some(({ javaVersion }) => javaVersion !== undefined);
      if (hasJava && name.endsWith('.ms') && !Number.isInteger(number)) {
        throw new UsageError(`--set ${role}:${name}=${value}: expected a whole number of milliseconds`);
      }
    }
  }
}
