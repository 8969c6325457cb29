/** Finds the live files that a change can affect, beyond those that every run goes through. */

import { basename } from 'node:path';
import { listImports } from './select-tests.ts';

/** Live tests start the program, so they use a fault, an experiment, a feature or a job by its name. */
function nameSubject(path: string): string | undefined {
  const [, folder] = /^src\/(?:features|jobs)\/([^/]+)\//.exec(path) ?? [];
  if (folder !== undefined) return folder;
  if (path.startsWith('src/drivers/attached/')) return 'attach';
  return /^(src\/faults|experiments)\/.*\.ts$/.test(path) ? basename(path, '.ts') : undefined;
}

/** @param sources the text of each TypeScript file, by its path from the root */
export function selectLiveTests(changed: readonly string[], sources: ReadonlyMap<string, string>): string[] {
  const subjects = changed.flatMap((path) => nameSubject(path) ?? []);
  const names = subjects.map((name) => new RegExp(`(?<![\\w-])(--)?${RegExp.escape(name)}(?![\\w-])`));
  const isAffected = (path: string): boolean =>
    changed.includes(path) || names.some((name) => name.test(`${path} ${sources.get(path)}`));
  return Array.from(sources.keys())
    .filter((path) => /^test\/live\/.*\.test\.ts$/.test(path))
    .filter((test) => listParts(test, sources).some(isAffected))
    .sort();
}

/** A live file, and the files of test/live that it imports, directly or not. */
function listParts(test: string, sources: ReadonlyMap<string, string>): string[] {
  const parts = new Set([test]);
  for (const part of parts)
    for (const { imported } of listImports([part, sources.get(part) ?? '']))
      if (imported.startsWith('test/live/')) parts.add(imported);
  return [...parts];
}

/** Whether a change reaches code that every live file uses. */
export const affectsEveryRun = (changed: readonly string[]): boolean =>
  changed.some((path) => /^(src|compose)\/(?!.*\.md$)/.test(path) && nameSubject(path) === undefined);
