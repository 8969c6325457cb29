/**
 * Writes the changes that the answer lists as a patch for the team's files. It never edits those files.
 * Each part of a file is edited in memory, and then proved. A part that fails is left to the team.
 */

import { isUtf8 } from 'node:buffer';
import { mkdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';
import { UsageError } from '../../base/errors.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { shortenPath } from '../../base/shorten-path.ts';
import { writeWholeFile } from '../../base/write-files.ts';
import { getChangeKey, isOfCluster, type SettingChange } from '../../judge/diagnosis/changes.ts';
import { type Obstacle, type PatchedFile, patchName, type UnpatchedPart } from '../../judge/formats/patch.ts';
import { isOpenRisk } from '../../judge/formats/risks.ts';
import { findAdvisedLibrary, listFileOwners } from '../../judge/timeouts/team.ts';
import { findOrigin } from '../../kafka/setup/origin.ts';
import type { SetupFiles } from '../../kafka/setup/read-setup.ts';
import { readsClientFile } from '../../model/cluster/libraries/index.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import { type ClientOptions, listClientPaths, parseClients } from '../../model/cluster/team-client.ts';
import { listKnownTopics, needsEveryFollower } from '../risks/isr-weakness.ts';
import { type FoundRisk, formatTopics } from '../risks/rule.ts';
import { editBrokers } from './edit-brokers.ts';
import { editClients, safeAcks } from './edit-clients.ts';
import { editTopics } from './edit-topics.ts';
import { type EditPart, type FileEdit, PatchRefusal } from './file-edit.ts';
import { proveEdit } from './prove-edit.ts';

export interface PatchSetup {
  paths: ClientOptions & { topics?: string | undefined };
  /** The values of `set`, which override the files. */
  overrides: Settings;
  files: SetupFiles;
  clients: readonly string[];
  risks: readonly FoundRisk[];
}

/** Brokers refuse a client whose timeouts are outside of these limits. */
const limitForClients = /^(group\.(min|max)\.session|transaction\.max)\.timeout\.ms$/;

/** Writes no file if nothing is patched. */
export function writePatch(
  folder: string,
  listed: readonly SettingChange[],
  setup: PatchSetup,
  name = patchName,
): { patched: PatchedFile[]; unpatched: UnpatchedPart[] } {
  const hasWeakAcks = setup.risks.some((risk) => isOpenRisk(risk) && risk.name === 'weak-acks');
  const changes = hasWeakAcks ? [safeAcks, ...listed] : listed;
  const patched: PatchedFile[] = [];
  const unpatched: UnpatchedPart[] = [];
  const diffs: Buffer[] = [];
  for (const file of listEdits(changes, setup)) {
    const { diff, done, refused } = patchFile(file, (part) => checkPart(part, changes, setup, patched));
    unpatched.push(...refused);
    if (diff === undefined) continue;
    diffs.push(diff);
    const caution = [file, ...done].flatMap((each) => each.caution ?? []).join(' ');
    patched.push({
      ...(caution && { caution }),
      path: shortenPath(file.path),
      isCopy: file.isCopy || findOrigin(file.path) !== undefined,
      covers: [...new Set(done.flatMap(({ covers }) => covers))],
    });
  }
  if (diffs.length > 0) {
    mkdirSync(folder, { recursive: true });
    writeWholeFile(join(folder, name), Buffer.concat(diffs));
  }
  return { patched, unpatched };
}

function patchFile(
  file: FileEdit,
  check: (part: EditPart) => void,
): { diff: Buffer | undefined; done: EditPart[]; refused: UnpatchedPart[] } {
  const done: EditPart[] = [];
  const refused: UnpatchedPart[] = [];
  let original: Original | undefined;
  let proved: { text: string; diff: Buffer } | undefined;
  for (const part of file.parts) {
    try {
      check(part);
      original ??= readOriginal(file.path);
      const { text } = proved ?? original;
      const edited = part.edit(text);
      proveEdit(file, part, text, edited);
      if (edited === text) continue;
      proved = { text: edited, diff: createDiff(original, edited) };
      done.push(part);
    } catch (error) {
      const { subject, covers } = part;
      refused.push({
        path: shortenPath(file.path),
        subject,
        covers: [...new Set(covers)],
        obstacle: toObstacle(error),
      });
    }
  }
  return { diff: proved?.diff, done, refused };
}

function toObstacle(error: unknown): Obstacle {
  if (error instanceof PatchRefusal) return error.obstacle;
  // A reader has refused the edited text.
  if (error instanceof UsageError) return { kind: 'layout' };
  throw error;
}

/** @throws PatchRefusal if the part depends on a value that the patch does not change */
function checkPart(
  part: EditPart,
  changes: readonly SettingChange[],
  setup: PatchSetup,
  patched: readonly PatchedFile[],
): void {
  if (part.subject === 'acks') checkSpareReplicas(setup, patched);
  const isOfBrokers = changes.some((each) => isOfCluster(each) && part.covers.includes(getChangeKey(each)));
  for (const change of changes) {
    const { target, name } = change;
    const key = getChangeKey(change);
    if (part.covers.includes(key) && setup.overrides[target]?.[name] !== undefined)
      throw new PatchRefusal('set', name);
    const isCovered = [part, ...patched].some(({ covers }) => covers.includes(key));
    if (part.subject === 'timeouts' && isOfCluster(change) && limitForClients.test(name) && !isCovered)
      throw new PatchRefusal('broker-limit', name);
    if (isOfBrokers && target === 'topic' && !isCovered) throw new PatchRefusal('safeguard', name);
  }
}

/** @throws PatchRefusal if acks=all would stop the writes to a topic whenever one of its brokers is down */
function checkSpareReplicas({ files, overrides, risks }: PatchSetup, patched: readonly PatchedFile[]): void {
  const repaired = risks
    .filter((risk) => isOpenRisk(risk) && patched.some(({ covers }) => covers.includes(risk.name)))
    .flatMap(({ fragileTopics = [] }) => fragileTopics);
  const blocked = listKnownTopics(files, overrides.broker ?? {}).filter(
    (topic) => !topic.isInternal && needsEveryFollower(topic) && !repaired.includes(topic.name),
  );
  if (blocked.length > 0) throw new PatchRefusal('spare-replica', formatTopics(blocked));
}

/** A pipe cannot be read again, or be edited. */
const isFile = (path: string | undefined): path is string =>
  path !== undefined && Boolean(statSync(path, { throwIfNoEntry: false })?.isFile());

/** The timeouts of brokers depend on the topics, and those of clients on the brokers. */
function listEdits(
  changes: readonly SettingChange[],
  { paths, files, clients, risks }: PatchSetup,
): FileEdit[] {
  const libraries = [...clients.map(findAdvisedLibrary), ...changes.map(({ library }) => library)].filter(
    readsClientFile,
  );
  const ofTopics = changes.find(({ target }) => target === 'topic');
  const safeguard = ofTopics && {
    key: getChangeKey(ofTopics),
    topics: risks.flatMap(({ name, topics = [] }) => (name === 'low-min-isr' ? topics : [])),
  };
  const team = parseClients(paths.client);
  const editClientFile = (path: string): FileEdit => {
    const owners = team
      .filter(({ config }) => config === path)
      .map(({ library }) => findAdvisedLibrary(library));
    const own = changes.filter(({ target: role, library, owner }) => {
      if (role !== 'producer' && role !== 'consumer') return false;
      const users = listFileOwners(
        team,
        { library, role, isService: owner === 'service' },
        paths.clientConfig !== undefined,
      );
      const configs = users.length === 0 ? [undefined] : users.map(({ config }) => config);
      return configs.some((config) => (config ?? paths.clientConfig) === path);
    });
    return editClients(path, [...owners.filter(readsClientFile), ...libraries], own);
  };
  return [
    ...(isFile(paths.topics) ? [editTopics(paths.topics, files, risks.filter(isOpenRisk), safeguard)] : []),
    ...(isFile(files.brokerConfig?.path) ? [editBrokers(files.brokerConfig, changes)] : []),
    ...listClientPaths(paths).filter(isFile).map(editClientFile),
  ];
}

/** Reads a file as Git sees it, and turns an edit into a part of a patch. */

/** Comparing gets slow with the square of the changed lines. */
const maxChangedLines = 10_000;

export interface Original {
  /** The path in the patch. */
  name: string;
  encoding: 'utf8' | 'latin1';
  /** The byte order mark, which `text` does not have. */
  mark: string;
  text: string;
}

/** @throws PatchRefusal if Git cannot patch the file */
function readOriginal(path: string): Original {
  const name = relative(process.cwd(), realpathSync(path)).replaceAll(sep, '/');
  if (name.startsWith('../')) throw new PatchRefusal('outside');
  const bytes = readFileSync(path);
  if (bytes.includes(0)) throw new PatchRefusal('encoding');
  const encoding = isUtf8(bytes) ? 'utf8' : 'latin1';
  const text = bytes.toString(encoding);
  const mark = text.startsWith('\ufeff') ? '\ufeff' : '';
  return { name, encoding, mark, text: text.slice(mark.length) };
}

/** @throws PatchRefusal if the diff is too large, or has a secret */
function createDiff({ name, encoding, mark, text }: Original, edited: string): Buffer {
  const options = { context: 1, maxEditLength: maxChangedLines, headerOptions: FILE_HEADERS_ONLY };
  const [before, after] = [mark + text, mark + edited];
  const diff = createTwoFilesPatch(`a/${name}`, `b/${name}`, before, after, undefined, undefined, options);
  if (diff === undefined) throw new PatchRefusal('size');
  // Results are shared, and a line of context can have a password.
  if (maskText(diff) !== diff) throw new PatchRefusal('secret');
  return Buffer.from(diff, encoding);
}
