/** Replaces the copies of a cluster, so that no interruption leaves half a file, and no edit is lost. */
import { constants, copyFileSync, existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { EnvironmentError } from '../../base/errors.ts';
import type { CopyOrigin } from '../../kafka/setup/origin.ts';
import { computeChecksum, readChecksum } from '../../kafka/setup/origin.ts';
import { copiesFolder } from './copy-cluster.ts';
import type { NewFile } from './draft.ts';

/**
 * @param origin is written last. If the process dies before that, the new copies count as edited.
 * @param known the copies as `init` last wrote them
 * @returns a sentence for each edited copy
 * @throws EnvironmentError if a file cannot be written
 */
export function replaceCopies(
  copies: readonly NewFile[],
  origin: NewFile,
  known: CopyOrigin['copies'] = {},
): string[] {
  const files = [...copies, origin];
  const edited = copies.filter(
    ({ path, text }) =>
      existsSync(path) &&
      ![known[basename(path)]?.checksum, computeChecksum(text)].includes(readChecksum(path)),
  );
  try {
    mkdirSync(copiesFolder, { recursive: true });
    for (const { path, text } of files) writeFileSync(`${path}.new`, text, { flush: true });
    const notes = edited.map(
      ({ path }) =>
        `${path} ${basename(path) in known ? 'had' : 'may have had'} edits that your cluster does not have. That version is now ${keepVersion(path)}.`,
    );
    for (const { path } of files) renameSync(`${path}.new`, path);
    return notes;
  } catch (cause) {
    for (const { path } of files) rmSync(`${path}.new`, { force: true });
    throw new EnvironmentError(
      `cannot write the new copies (${(cause as Error).message}); fix that, and refresh again`,
      { cause },
    );
  }
}

function keepVersion(path: string): string {
  let kept = `${path}.edited`;
  for (let number = 2; existsSync(kept); number++) kept = `${path}.edited-${number}`;
  copyFileSync(path, kept, constants.COPYFILE_EXCL);
  return kept;
}
