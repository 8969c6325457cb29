import { readdirSync } from 'node:fs';
import { basename, dirname, extname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { UsageError } from '../../base/errors.ts';
import { programName } from '../../base/program-name.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { formatSuggestions } from '../../base/text/suggest.ts';
import { findFaultDurationMs } from '../../judge/formats/fault-duration.ts';
import type { AboutExperiment, PlannedRun } from '../../judge/formats/suite-json.ts';
import { isPath, loadDefaultExport, UnknownExperimentError } from './data-file.ts';
import { type Experiment, parseExperiment } from './experiment.ts';
import { qualifyDescription } from './fault-duration.ts';

const experimentsFolder = fileURLToPath(new URL('../../../experiments', import.meta.url));
/** Studies are sweeps as data, not experiments. */
const studiesFolder = join(experimentsFolder, 'studies');

const builtIn = new Map<string, Experiment>();

/** The project's own experiments, by file. Each is validated once, although a command asks several times. */
async function loadBuiltIn(files = experimentFiles()): Promise<[string, Experiment][]> {
  // One after the other, because each import passes the hooks of all imports that are in progress.
  for (const file of files) {
    if (!builtIn.has(file)) builtIn.set(file, await loadFile(file));
  }
  return files.map((file) => [file, builtIn.get(file)!]);
}

/** @param folders loads only these folders of experiments/ */
export async function loadAllExperiments(folders?: readonly string[]): Promise<Experiment[]> {
  const files = folders?.flatMap((folder) => modulesIn(join(experimentsFolder, folder))) ?? experimentFiles();
  const experiments = (await loadBuiltIn(files)).map(([, experiment]) => experiment);
  return experiments.sort((a, b) => a.name.localeCompare(b.name, 'en'));
}

/**
 * What reports need to know about experiments, by name.
 * @param others further experiments, which replace the project's own of the same name
 * @param runs the runs of the report; descriptions mention it if their fault duration was changed
 */
export async function loadAbout(
  others: readonly Experiment[] = [],
  runs: readonly Pick<PlannedRun, 'experiment' | 'set'>[] = [],
): Promise<Map<string, AboutExperiment>> {
  const about = new Map<string, AboutExperiment>();
  for (const [file, experiment] of await loadBuiltIn()) {
    about.set(experiment.name, {
      subject: relative(experimentsFolder, dirname(file)),
      shows: experiment.shows,
    });
  }
  for (const experiment of others) {
    about.set(experiment.name, { ...about.get(experiment.name), shows: maskText(experiment.shows) });
  }
  for (const [name, own] of Map.groupBy(runs, ({ experiment }) => experiment)) {
    const durationsMs = [...new Set(own.flatMap((run) => findFaultDurationMs(run) ?? []))];
    const known = about.get(name);
    if (known !== undefined && durationsMs.length > 0)
      known.shows = qualifyDescription(
        known.shows,
        durationsMs.sort((a, b) => a - b),
      );
  }
  return about;
}

/**
 * The project's own experiments have the names of their files.
 * @throws UsageError if there is no such experiment, or the file is not a valid one
 */
export async function loadExperiment(nameOrPath: string): Promise<Experiment> {
  if (isPath(nameOrPath)) return await loadFile(resolve(nameOrPath));
  const file = experimentFiles().find((path) => basename(path, extname(path)) === nameOrPath);
  if (file === undefined) throw await addSuggestions(new UnknownExperimentError(nameOrPath));
  return await loadFile(file);
}

/** Completes the error with the experiments that a search for the unknown name finds. */
export async function addSuggestions({ message, typed }: UnknownExperimentError): Promise<UsageError> {
  const { suggestExperiments } = await import('./search.ts');
  const suggestions = formatSuggestions(suggestExperiments(await loadAllExperiments(), typed));
  return new UsageError(
    `${message}; ${suggestions || `"${programName} list WORDS" searches all experiments`}`,
  );
}

/**
 * Removes experiments that were named twice.
 * @throws UsageError if two different experiments have the same name, because results are stored by name
 */
export function removeDuplicates(experiments: readonly Experiment[]): Experiment[] {
  const byName = new Map<string, Experiment>();
  for (const experiment of experiments) {
    const { name } = experiment;
    if (!isDeepStrictEqual(byName.get(name) ?? experiment, experiment)) {
      throw new UsageError(`two different experiments have the name "${name}"; rename one of them`);
    }
    byName.set(name, experiment);
  }
  return [...byName.values()];
}

let builtInFiles: readonly string[] | undefined;

function experimentFiles(): readonly string[] {
  builtInFiles ??= modulesIn(experimentsFolder).filter((file) => dirname(file) !== studiesFolder);
  return builtInFiles;
}

export function studyFiles(): string[] {
  return modulesIn(studiesFolder);
}

function modulesIn(folder: string): string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return names.filter((name) => /\.[jt]s$/.test(name)).map((name) => join(folder, name));
}

async function loadFile(path: string): Promise<Experiment> {
  const hint = 'write `export default defineExperiment({…})`';
  return parseExperiment(await loadDefaultExport(path, hint), basename(path));
}
