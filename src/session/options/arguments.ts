import { nameInErrors, UsageError } from '../../base/errors.ts';
import { addChecksum, refuseForeignFile } from '../../base/generated-file.ts';
import { readTextFile as readText, type TextFileOptions } from '../../base/text/read-text-file.ts';
import { writeFiles } from '../../base/write-files.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';

/**
 * Loads experiments by name or by the path of a file, each once.
 * @throws UsageError if there is no such experiment
 */
export async function loadExperiments(namesOrPaths: readonly string[]): Promise<Experiment[]> {
  // Commands that only read files do not need the runner.
  const { loadExperiment, removeDuplicates } = await import('../../runner/experiment/load.ts');
  return removeDuplicates(await Promise.all(namesOrPaths.map(loadExperiment)));
}

/** Reads the file of an option such as `--topics`. Errors begin with both. */
export const readTextFile = (option: string, file: string, options?: Pick<TextFileOptions, 'allowLatin1'>) =>
  readText(file, { name: `${option} ${file}`, ...options });

/** Begins the errors about a file's content in the same way. */
export const nameFileInErrors = <T>(option: string, file: string, work: () => T): T =>
  nameInErrors(`${option} ${file}`, work);

/**
 * Writes the files that an option such as `--out` asks for: all of them, or none.
 * @throws UsageError if a file cannot be written
 */
export function writeOutputFiles(...args: Parameters<typeof writeFiles>): void {
  try {
    writeFiles(...args);
  } catch (cause) {
    throw new UsageError((cause as Error).message, { cause });
  }
}

/**
 * Writes Markdown or SVG. It replaces only a file that kafka-chaos has written, and nobody has edited.
 * @throws UsageError if another file is there, or if the file cannot be written
 */
export function writeTextFile(path: string, content: string): void {
  refuseForeignFile(path);
  writeOutputFiles([{ path, content: addChecksum(content, 'xml') }]);
}
