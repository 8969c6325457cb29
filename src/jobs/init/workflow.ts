/** The nightly workflow of a CI service. It is the example in the docs, which are part of the package. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolder } from '../../base/installation.ts';
import { version } from '../../base/version.ts';
import { readClientFile } from '../../kafka/access/client-settings.ts';
import { type NewFile, refuseExisting, type Task } from './draft.ts';
import { fitGitlabJob, scheduleTask } from './gitlab/fit-job.ts';
import { projectPath } from './project-file.ts';

const workflows = {
  github: { example: 'github-nightly.yml', path: '.github/workflows/kafka-chaos.yml' },
  gitlab: { example: 'gitlab-ci.yml', path: '.gitlab/kafka-chaos.yml' },
} as const;
type CiService = keyof typeof workflows;

/** The options of the project that the job may have to prepare for. */
export type JobOptions = { [Name in 'app' | 'compose' | 'client' | 'clientConfig']?: string | undefined };

export interface Workflow {
  files: NewFile[];
  /** What is left to do, in a safe order: the schedule comes after the edits that keep other jobs off it. */
  listTasks(options: JobOptions): Task[];
}

/** @throws UsageError if the workflow exists */
export function draftWorkflow(service: CiService): Workflow {
  const { example, path } = workflows[service];
  refuseExisting([path]);
  const text = readFileSync(join(packageFolder, 'docs/examples', example), 'utf8');
  const job: NewFile = { path, text, summary: 'the nightly job' };
  const { files, tasks } = service === 'gitlab' ? fitGitlabJob(job) : { files: [job], tasks: [] };
  return {
    files,
    listTasks: (options) => [
      ...listPreparations(service, options).map((text) => ({ text })),
      ...tasks,
      { text: `Commit the job, ${projectPath} and its files, and push them to the default branch.` },
      ...(service === 'gitlab' ? [scheduleTask] : []),
    ],
  };
}

function listPreparations(service: CiService, { app, compose, client, clientConfig }: JobOptions): string[] {
  const { path } = workflows[service];
  return [
    !existsSync('.git') && 'Make sure that this folder is the root of your repository.',
    globSync('kafka-chaos-*.tgz').length === 0 &&
      `The job installs kafka-chaos-${version}.tgz from this folder. Build that file with "npm pack" in a clone of kafka-chaos, and commit it here.`,
    app !== undefined &&
      `The job does not build your service yet. At the comment about "app" in ${path}, install and build everything that "${app}" needs.`,
    compose !== undefined &&
      `At the comment about "app" in ${path}, add what ${compose} needs besides the repository, such as a registry login or built files.${service === 'gitlab' ? ' The image node:24 has no Docker Compose, so install it there too.' : ''}`,
    client === undefined &&
      clientConfig !== undefined &&
      readClientFile(clientConfig).library?.name === 'librdkafka' &&
      `Add "client: librdkafka" to ${projectPath}, so that the job installs the library that ${clientConfig} is for.`,
  ].filter((text) => text !== false);
}
