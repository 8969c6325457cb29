/** Finds the live files that a change can affect, beyond those that every run goes through. */

import { basename } from 'node:path';

/** Live tests start the program, so they use a fault, an experiment, a feature or a job by its name. */
function nameSubject(path: string): string | undefined {
  const [, folder] = /^src\/(?:features|jobs)\/([^/]+)\//.exec(path) ?? [];
  if (folder !== undefined) return folder;
  if (path.startsWith('src/drivers/attached/')) return 'attach';
  return /^(src\/faults|experiments|test\/live)\/.*\.ts$/.test(path) ? basename(path, '.ts') : undefined;
}

/** @param sources the text of each TypeScript file, by its path from the root */
export function selectLiveTests(changed: readonly string[], sources: ReadonlyMap<string, string>): string[] {
  const subjects = changed.flatMap((path) => nameSubject(path) ?? []);
  const names = subjects.map((name) => new RegExp(`(?<![\\w-])(--)?${RegExp.escape(name)}(?![\\w-])`));
  return Array.from(sources)
    .filter(([path]) => /^test\/live\/.*\.test\.ts$/.test(path))
    .filter(([path, text]) => changed.includes(path) || names.some((name) => name.test(`${path} ${text}`)))
    .map(([path]) => path)
    .sort();
}

/** Whether a change reaches code that every live file uses. */
export const affectsEveryRun = (changed: readonly string[]): boolean =>
  changed.some((path) => /^(src|compose)\/(?!.*\.md$)/.test(path) && nameSubject(path) === undefined);
