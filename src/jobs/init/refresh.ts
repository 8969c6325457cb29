import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { formatRows } from '../../base/document/terminal.ts';
import { UsageError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { wrapListItem } from '../../base/text/words.ts';
import { writeFiles } from '../../base/write-files.ts';
import { readClientFile } from '../../kafka/access/client-settings.ts';
import {
  type CopyOrigin,
  computeChecksum,
  originName,
  readChecksum,
  readOrigin,
} from '../../kafka/setup/origin.ts';
import { readSetup, type SetupFiles } from '../../kafka/setup/read-setup.ts';
import { formatRisks } from '../../reports/risks.ts';
import { readPresentSetup, summarizeDefects } from '../../session/defects/present-defects.ts';
import { readTeamClients } from '../../session/options/client-config.ts';
import type { RequestOf } from '../../session/options/command.ts';
import { runCommand } from '../../session/options/run-command.ts';
import { addProjectFile } from '../../session/project/project-options.ts';
import { assessRisks } from '../../session/risks/assess.ts';
import { findOutageRisks } from '../../session/risks/outage-risks.ts';
import { writeRiskFiles } from '../../session/risks/risk-files.ts';
import { chooseModes, readTeamCluster } from '../../session/team-cluster.ts';
import { assumedClient } from '../../session/team-setup.ts';
import { readTeamTraits } from '../../session/team-traits.ts';
import { listChanges, type Reading } from './changes.ts';
import { copiedPaths, copiesFolder, copyCluster } from './copy-cluster.ts';
import type { initCommand } from './definition.ts';
import { type NewFile, toFileToWrite } from './draft.ts';
import { draftOrigin } from './origin-file.ts';
import { projectPath } from './project-file.ts';
import { readCluster } from './read-cluster.ts';

/** Reads the project in this folder as `run` does. */
export async function readProjectSetup(known?: SetupFiles): Promise<Reading> {
  const { options, project } = await readProjectOptions();
  const files = known ?? readSetup(options, () => {});
  const { maxOutage: maxOutageMs } = options;
  const modes = chooseModes(readTeamCluster(options, files));
  const traits = readTeamTraits(options, files, project);
  const clients = readTeamClients(options).applications.map(({ client }) => client);
  const outageRisks = findOutageRisks({ ...options, brokerConfig: files.brokerConfig }, modes, {
    maxOutageMs,
    clients: clients.length > 0 || traits.hasService ? clients : [assumedClient],
    traits,
  });
  const present = readPresentSetup({ files, options, project });
  const defects = present && summarizeDefects(present);
  return { files, present, assessment: { ...assessRisks(files, options, project), outageRisks, defects } };
}

const readProjectOptions = (): ReturnType<typeof addProjectFile<typeof runCommand>> =>
  addProjectFile(
    runCommand,
    projectPath,
    {},
    [
      ...Object.keys(copiedPaths),
      'mirrorConfig',
      'mirrorVersion',
      'set',
      'kafka',
      'security',
      'mode',
      'zones',
      'racks',
      'client',
      'maxOutage',
    ],
    () => {},
  );

export const formatProjectRisks = ({ assessment }: Reading): string =>
  formatRisks(assessment, writeRiskFiles(copiesFolder, assessment), {
    gapsIn: '"run --dry-run --verbose"',
  }).trimEnd();

export const formatNote = (note: string): string => wrapListItem(maskText(note));

/** @returns the paragraphs of the answer */
export async function refreshProject(source: RequestOf<typeof initCommand>, say: Say): Promise<string[]> {
  if (!existsSync(projectPath))
    throw new UsageError(`this folder has no ${projectPath}; run init without --refresh`);
  const { options } = await readProjectOptions();
  const used = [options.brokerConfig, options.topics, options.clientConfig];
  const origin = readOrigin(copiesFolder);
  if (origin === undefined && !Object.values(copiedPaths).some((path) => used.includes(path)))
    throw new UsageError(
      `${projectPath} refers to your own files, which every run reads; there is no copy to refresh`,
    );
  if ((source.address ?? source.namespace) === undefined)
    throw new UsageError(
      'the copies contain no address and no login; add --refresh to the command with which you made them',
    );
  // A copy that is missing or damaged is one reason to refresh.
  const before = await readProjectSetup().catch((error) =>
    error instanceof UsageError ? undefined : Promise.reject(error),
  );

  const cluster = await readCluster(source, say);
  if (origin !== undefined && origin.cluster.id !== cluster.id)
    throw new UsageError(
      `this is another cluster than the one that was copied; check the address, or delete ${copiesFolder}/${originName} to switch to it`,
    );
  // A CI job logs in with a file of its own, which says nothing about the team's clients.
  const ofClients =
    basename(source.clientConfig ?? '') === origin?.clientFile ? source.clientConfig : undefined;
  const { settings = {}, unread = origin?.unreadOfClients } =
    ofClients === undefined ? {} : readClientFile(ofClients);
  const { files, notes } = copyCluster(cluster, settings);

  const edits = replaceCopies(
    files,
    draftOrigin(cluster, { clientFile: origin?.clientFile, unreadOfClients: unread }, files, origin?.copies),
    origin?.copies,
  );

  const written = files.map(({ path }) => path);
  const after = await readProjectSetup();
  const changes = before === undefined ? [] : listChanges(before, after);
  const remarks = [
    ...edits,
    ...notes,
    ...written
      .filter((path) => !used.includes(path))
      .map((path) => `${projectPath} does not refer to ${path}.`),
    ...[copiedPaths.brokerConfig, copiedPaths.topics]
      .filter((path) => used.includes(path) && !written.includes(path))
      .map((path) => `${path} was not refreshed, because the cluster showed this login nothing to copy.`),
  ];
  return [
    changes.length > 0
      ? `Refreshed ${copiesFolder}/, with these changes:\n${formatRows(changes)}`
      : `Refreshed ${copiesFolder}/.${before === undefined ? '' : ' Nothing has changed.'}`,
    remarks.map(formatNote).join('\n'),
    formatProjectRisks(after),
  ];
}

/** Replaces the copies of a cluster, so that no interruption leaves half a file, and no edit is lost. */

/**
 * @param origin is written last. If the process dies before that, the new copies count as edited.
 * @param known the copies as `init` last wrote them
 * @returns a sentence for each edited copy
 * @throws EnvironmentError if a file cannot be written
 */
function replaceCopies(
  copies: readonly NewFile[],
  origin: NewFile,
  known: CopyOrigin['copies'] = {},
): string[] {
  const edited = copies.filter(
    ({ path, text }) =>
      existsSync(path) &&
      ![known[basename(path)]?.checksum, computeChecksum(text)].includes(readChecksum(path)),
  );
  const kept = edited.map(({ path }) => ({
    path: nameKeptVersion(path),
    content: readFileSync(path),
    original: path,
  }));
  writeFiles([...kept, ...[...copies, origin].map(toFileToWrite)], { createsFolders: true, flush: true });
  return kept.map(
    ({ path, original }) =>
      `${original} ${basename(original) in known ? 'had' : 'may have had'} edits that your cluster does not have. That version is now ${path}.`,
  );
}

function nameKeptVersion(path: string): string {
  let kept = `${path}.edited`;
  for (let number = 2; existsSync(kept); number++) kept = `${path}.edited-${number}`;
  return kept;
}
