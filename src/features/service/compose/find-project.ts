import { type Dirent, readdirSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { UsageError } from '../../../base/errors.ts';
import { listBrokers } from '../../../kafka/setup/compose/kafka-services.ts';
import { findKafka } from './brokers.ts';
import { listClients } from './clients.ts';
import { readComposeFile } from './command.ts';
import { findFiles } from './files.ts';
import type { ComposeModel } from './model.ts';
import type { ComposeFiles } from './project.ts';
import { readSmallFile } from './secrets.ts';

export interface FoundProject {
  file: ComposeFiles;
  model: ComposeModel;
  /** Why these files were chosen, if Compose would not read them by itself. */
  guess?: string;
  /** The projects that are just as likely. */
  rivals?: ComposeFiles[];
  /** Why a more likely project could not be read. */
  problem?: UsageError | undefined;
}

/** As deep as src/main/docker. */
const maxDepth = 3;
/** Compose needs up to a second for each. */
const maxFiles = 12;
const ofOthers = /^(node_modules|vendor|target|dist|venv|results|\.(?!docker$|devcontainer$).*)$/;
const sideFolder = /(^|\/)(tests?|e2e|examples?|samples?|docs?|benchmarks?|\.devcontainer)\//;

export const findComposeFile = (): string | undefined => listDefaultFiles('.')[0] ?? listKafkaFiles()[0];

/** The files that Compose reads in the folder. */
function listDefaultFiles(folder: string): string[] {
  try {
    return findFiles(folder).files.map((path) => relative('.', path));
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}

function listEntries(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    // A container may have created it as another user.
    return [];
  }
}

function listYamlFiles(folder: string, depth: number): string[] {
  return listEntries(folder).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (!entry.isDirectory()) return /\.ya?ml$/.test(path) ? path.replaceAll(sep, '/') : [];
    return depth < maxDepth && !ofOthers.test(entry.name) ? listYamlFiles(path, depth + 1) : [];
  });
}

/** Lower is more likely: a file near the top, with a name that Compose finds by itself. */
const measureDistance = (path: string): number =>
  (sideFolder.test(path) ? 100 : 0) +
  2 * path.split('/').length +
  Number(!/^(docker-)?compose\.ya?ml$/.test(basename(path)));

const listKafkaFiles = (): string[] =>
  listYamlFiles('.', 0)
    .filter((path) => /(compose[^/]*|(docker|compose)\/[^/]+)$/.test(path))
    .filter((path) =>
      [/^["'{\s]*(services|include)\b/m, /kafka|redpanda/i].every((each) => each.test(readSmallFile(path))),
    )
    .sort((a, b) => measureDistance(a) - measureDistance(b) || a.localeCompare(b));

const complete = 3;

/** Its clients count more than its broker, which the test cluster can provide. */
function rateProject(model: ComposeModel): number {
  const ofBroker = Number(listBrokers(model).length > 0);
  try {
    return ofBroker + 2 * Number(listClients(model, findKafka(model, '')).length > 0);
  } catch (error) {
    if (error instanceof UsageError) return ofBroker / 2;
    throw error;
  }
}

/** @throws UsageError if Compose can read none of the files */
export async function findProject(): Promise<FoundProject> {
  let problem: UsageError | undefined;
  const read = async (files: string[]): Promise<(FoundProject & { rating: number })[]> => {
    if (files.length === 0) return [];
    // An override file is often personal, and a run adds it to a single file by itself.
    const isOverridden = files.length === 2 && files[1]!.replace('.override', '') === files[0];
    const file = files.length === 1 || isOverridden ? files[0]! : files;
    try {
      const model = await readComposeFile(file);
      return [{ file, model, rating: rateProject(model) }];
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      problem ??= error;
      return [];
    }
  };
  const defaults = listDefaultFiles('.');
  const found = (await read(defaults)).map((each) => ({ ...each, distance: 0 }));
  const problemOfDefaults = problem;
  const others = process.env.COMPOSE_FILE ? [] : listKafkaFiles().filter((path) => !defaults.includes(path));
  for (const path of others.slice(0, maxFiles)) {
    const distance = measureDistance(path);
    const enough = sideFolder.test(path) ? 1 : complete;
    if (found.some((each) => each.rating >= enough && each.distance < distance)) break;
    const base = listDefaultFiles(dirname(path));
    if (base.indexOf(path) > 0) continue;
    const versions = await read([path]);
    if (versions[0]?.rating !== complete && base.length > 0 && !base.includes(path))
      versions.push(...(await read([...base, path])));
    const [best] = versions.sort((a, b) => b.rating - a.rating);
    if (best) found.push({ ...best, distance, guess: 'the nearest Compose file that names Kafka' });
  }
  const [first, ...rest] = found.sort((a, b) => b.rating - a.rating || a.distance - b.distance);
  if (first === undefined) throw problem ?? new UsageError('no Compose file names Kafka');
  const rivals = rest.filter(
    ({ rating, distance }) => rating === first.rating && distance === first.distance,
  );
  // The file that cannot be read may be the one with the service.
  return {
    ...first,
    problem: first.rating < 2 ? problemOfDefaults : undefined,
    rivals: rivals.map(({ file }) => file),
  };
}
