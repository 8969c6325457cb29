/** Finds the project file. Every start loads this module, so it imports no parser. */
import { existsSync, readdirSync } from 'node:fs';
import { UsageError } from '../../base/errors.ts';

export const projectFileName = 'kafka-chaos.yaml';

/** Editors and browsers add an extension. A backup or an example has its other name on purpose. */
const misspelledName = /^\.?kafka[-_ ]?chaos\.ya?ml(?:\.(?:txt|ya?ml))?\s*$/i;

/**
 * @param config the value of `--config`, or false for `--no-config`
 * @throws UsageError if it is not clear which file is meant, or if its name is misspelled
 */
export function findProjectFile(config?: string | false): string | undefined {
  if (config === '') throw new UsageError('--config is empty; specify a file, or use --no-config');
  if (config !== undefined) return config || undefined;
  const found = [projectFileName, 'kafka-chaos.yml'].filter((name) => existsSync(name));
  if (found.length > 1)
    throw new UsageError(`both ${found.join(' and ')} exist; remove one, or choose one with --config`);
  const misspelled = found.length === 0 && readdirSync('.').find((name) => misspelledName.test(name));
  if (misspelled)
    throw new UsageError(
      `"${misspelled}" is not read as the project file; rename it to ${projectFileName}, or ignore it with --no-config`,
    );
  return found[0];
}
