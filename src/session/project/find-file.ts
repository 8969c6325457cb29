/** Finds the project file. Every start loads this module, so it imports no parser. */
import { existsSync } from 'node:fs';
import { UsageError } from '../../base/errors.ts';

export const projectFileName = 'kafka-chaos.yaml';

/**
 * @param config the value of `--config`, or false for `--no-config`
 * @throws UsageError if it is not clear which file is meant
 */
export function findProjectFile(config?: string | false): string | undefined {
  if (config === '') throw new UsageError('--config is empty; specify a file, or use --no-config');
  if (config !== undefined) return config || undefined;
  const found = [projectFileName, 'kafka-chaos.yml'].filter((name) => existsSync(name));
  if (found.length > 1)
    throw new UsageError(`both ${found.join(' and ')} exist; remove one, or choose one with --config`);
  return found[0];
}
