/** `init`: starts a project in the current folder, from a running cluster or from the team's files. */
import { existsSync } from 'node:fs';
import { exitStatus, UsageError } from '../../base/errors.ts';
import { programName } from '../../base/program-name.ts';
import type { Say } from '../../base/say.ts';
import { maskText } from '../../base/secrets/mask-text.ts';
import { wrapText } from '../../base/text/words.ts';
import { copiedPaths, copyCluster } from '../../jobs/init/copy-cluster.ts';
import { type Draft, refuseExisting, writeNewFiles } from '../../jobs/init/draft.ts';
import { draftProject, projectPath } from '../../jobs/init/project-file.ts';
import { readCluster } from '../../jobs/init/read-cluster.ts';
import { referToFiles } from '../../jobs/init/refer-to-files.ts';
import { draftWorkflow } from '../../jobs/init/workflow.ts';
import { readClientFile } from '../../kafka/access/client-settings.ts';
import { formatRows } from '../../reports/rows.ts';
import type { Command, Request } from './definitions/index.ts';

export const init: Command<'init'> = async (request, { say }) => {
  const { ci, ...sources } = request;
  const drafts = ci === undefined ? [] : [draftWorkflow(ci)];
  const hasSources = Object.values(sources).some((value) => value !== undefined);
  if (!existsSync(projectPath)) drafts.unshift(await readSources(sources, say));
  else if (hasSources || ci === undefined)
    throw new UsageError(
      `${projectPath} already exists, and init overwrites nothing; use another folder, or add only a workflow with "${programName} init --ci ${ci ?? 'github'}"`,
    );
  const files = drafts.flatMap((draft) => draft.files);
  writeNewFiles(files);

  const notes = drafts.flatMap((draft) => draft.notes).map(formatNote);
  const paragraphs = [
    `Wrote:\n${formatRows(files.map(({ path, summary }) => [path, summary]))}`,
    ...(notes.length > 0 ? [notes.join('\n')] : []),
    hasSources
      ? `Review ${projectPath}, and then see which failures your setup survives:\n  ${programName} run`
      : 'Commit and push the workflow.',
  ];
  process.stdout.write(`${paragraphs.join('\n\n')}\n`);
  return exitStatus.passed;
};

const formatNote = (note: string): string => `- ${wrapText(maskText(note), 78).join('\n  ')}`;

async function readSources(sources: Omit<Request<'init'>, 'ci'>, say: Say): Promise<Draft> {
  const { address, namespace, context, kafkaUser, brokerConfig, topics, clientConfig } = sources;
  if (namespace === undefined && (context ?? kafkaUser) !== undefined)
    throw new UsageError('--context and --kafka-user are for Kubernetes; add --namespace');
  const hasCluster = (address ?? namespace) !== undefined;
  const hasFiles = (brokerConfig ?? topics) !== undefined;
  if (hasCluster && hasFiles)
    throw new UsageError('specify either a running cluster, or --broker-config and --topics, but not both');
  if (hasFiles) return draftProject(referToFiles(sources, say));
  if (!hasCluster)
    throw new UsageError(
      'init needs your setup; specify the address of a broker, such as localhost:9092, or --namespace for Strimzi, or --broker-config and --topics',
    );
  refuseExisting(Object.values(copiedPaths));
  // Reading the login prints the remarks about this file.
  const { settings = {}, library } = clientConfig === undefined ? {} : readClientFile(clientConfig);
  // The login is not copied, and may be the only sign of the library.
  const client =
    library?.name === 'librdkafka' && Object.keys(settings).length > 0 ? library.name : undefined;
  return draftProject({ ...copyCluster(await readCluster(sources, say), settings), client });
}
