import { appendFileSync, existsSync } from 'node:fs';
import { basename } from 'node:path';
import { formatRows } from '../../base/document/terminal.ts';
import { exitStatus, UsageError } from '../../base/errors.ts';
import { programName } from '../../base/program-name.ts';
import type { Say } from '../../base/say.ts';
import { findComposeFile } from '../../features/service/compose/find-project.ts';
import { readClientFile } from '../../kafka/access/client-settings.ts';
import { readTeamClients } from '../../session/options/client-config.ts';
import type { CommandOf, RequestOf } from '../../session/options/command.ts';
import { runCommand } from '../../session/options/run-command.ts';
import { addProjectFile } from '../../session/project/project-options.ts';
import { copiedPaths, copyCluster } from './copy-cluster.ts';
import { formatDefectQuestions } from './defect-questions.ts';
import type { initCommand } from './definition.ts';
import { type Draft, refuseExisting, writeNewFiles } from './draft.ts';
import { draftOrigin } from './origin-file.ts';
import { draftProject, projectPath } from './project-file.ts';
import { readCluster } from './read-cluster.ts';
import { referToClients, referToFiles } from './refer-to-files.ts';
import { formatNote, formatProjectRisks, readProjectSetup, refreshProject } from './refresh.ts';
import { draftWorkflow, type JobOptions, jobOptionNames, type Workflow } from './workflow.ts';

/** `init`: starts a project in the current folder, from a running cluster or from the team's files. */
export const init: CommandOf<typeof initCommand> = async (request, { say }) => {
  const { refresh, ci, brokerConfig, topics, racks, client } = request;
  if (refresh && (ci ?? brokerConfig ?? topics ?? racks ?? client) !== undefined)
    throw new UsageError(
      '--refresh only reads your cluster again; remove --ci, --broker-config, --topics, --racks and --client',
    );
  const paragraphs = await (refresh ? refreshProject(request, say) : startProject(request, say));
  process.stdout.write(`${paragraphs.filter(Boolean).join('\n\n')}\n`);
  return exitStatus.passed;
};

/** @returns the paragraphs of the answer */
async function startProject({ ci, ...sources }: RequestOf<typeof initCommand>, say: Say): Promise<string[]> {
  const hasSources = Object.values(sources).some((value) => value !== undefined);
  const isNew = !existsSync(projectPath);
  if (!isNew && (hasSources || ci === undefined))
    throw new UsageError(
      `${projectPath} already exists, and init overwrites nothing; delete it to start again, add --refresh to read your cluster again, or add only a workflow with "${programName} init --ci ${ci ?? 'github'}"`,
    );
  // A mistake in an existing project must stop the command before it writes.
  const workflow = ci && draftWorkflow(ci, isNew ? sources : await readJobOptions());
  const draft = isNew ? await readSources(sources, say) : undefined;
  const files = [...(draft?.files ?? []), ...(workflow?.files ?? [])];

  return await writeNewFiles(files, async () => {
    const tasks = await formatTasks(workflow);
    const reading = hasSources ? await readProjectSetup(draft?.setup) : undefined;
    // The questions follow from the project as other commands read it, so they come last.
    if (reading) appendFileSync(projectPath, formatDefectQuestions(reading.present));
    return [
      `Wrote:\n${formatRows(files.map(({ path, summary }) => [path, summary]))}`,
      (draft?.notes ?? []).map(formatNote).join('\n'),
      reading ? formatProjectRisks(reading) : '',
      tasks,
      isNew
        ? `Review ${projectPath}, and then see which failures your setup survives:\n  ${programName} run`
        : '',
    ];
  });
}

async function readJobOptions(): Promise<JobOptions> {
  const names = [...jobOptionNames, 'serviceHealth', 'input'];
  return (await addProjectFile(runCommand, projectPath, {}, names, () => {})).options;
}

async function formatTasks(workflow: Workflow | undefined): Promise<string> {
  if (workflow === undefined) return '';
  const lines = workflow
    .listTasks(await readJobOptions())
    .flatMap(({ text, code = [] }) => [formatNote(text), ...code.map((line) => `      ${line}`)]);
  return ['Before the first night:', ...lines].join('\n');
}

async function readSources(sources: Omit<RequestOf<typeof initCommand>, 'ci'>, say: Say): Promise<Draft> {
  const { address, namespace, context, kafkaUser, brokerConfig, topics, clientConfig } = sources;
  if (namespace === undefined && (context ?? kafkaUser) !== undefined)
    throw new UsageError('--context and --kafka-user are for Kubernetes; add --namespace');
  const hasCluster = (address ?? namespace) !== undefined;
  const hasFiles = (brokerConfig ?? topics) !== undefined;
  if (hasCluster && hasFiles)
    throw new UsageError('specify either a running cluster, or --broker-config and --topics, but not both');
  if (hasCluster && sources.racks !== undefined)
    throw new UsageError('a running cluster reports its racks; remove --racks');
  if (hasFiles || (!hasCluster && findComposeFile())) return draftProject(referToFiles(sources, say));
  if (!hasCluster)
    throw new UsageError(
      'init needs your setup; specify the address of a broker, such as localhost:9092, or --namespace for Strimzi, or --broker-config and --topics',
    );
  refuseExisting(Object.values(copiedPaths));
  // Reading the login prints the remarks about this file.
  const clientFile = clientConfig === undefined ? undefined : readClientFile(clientConfig);
  const { settings = {}, library, unread } = clientFile ?? {};
  // The login is not copied, and may be the only sign of the library.
  const implied =
    library?.name === 'librdkafka' && Object.keys(settings).length > 0 ? library.name : undefined;
  // Their own files are not copied.
  readTeamClients({ client: sources.client }, say);
  const client = referToClients(sources.client) ?? implied;
  const cluster = await readCluster(sources, say);
  const { files, ...copied } = copyCluster(cluster, settings);
  const ofClients = { clientFile: clientConfig && basename(clientConfig), unreadOfClients: unread };
  return draftProject({
    ...copied,
    client,
    clientConfig: copied.paths.clientConfig && clientConfig,
    files: [...files, draftOrigin(cluster, ofClients, files)],
  });
}
