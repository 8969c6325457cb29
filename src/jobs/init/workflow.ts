/** The nightly workflow of a CI service. It is the example in the docs, which are part of the package. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageFolder } from '../../base/installation.ts';
import { version } from '../../base/version.ts';
import { type Draft, type NewFile, refuseExisting } from './draft.ts';

const workflows = {
  github: { example: 'github-nightly.yml', path: '.github/workflows/kafka-chaos.yml' },
  gitlab: { example: 'gitlab-ci.yml', path: '.gitlab/kafka-chaos.yml' },
} as const;

const gitlabPipeline = '.gitlab-ci.yml';

/** @throws UsageError if the workflow exists */
export function draftWorkflow(service: keyof typeof workflows): Draft {
  const { example, path } = workflows[service];
  refuseExisting([path]);
  const text = readFileSync(join(packageFolder, 'docs/examples', example), 'utf8');
  const files: NewFile[] = [{ path, text, summary: 'the nightly job' }];
  const notes: string[] = [];
  if (!existsSync('.git')) notes.push('The job expects this folder to be the root of your repository.');
  if (globSync('kafka-chaos-*.tgz').length === 0)
    notes.push(
      `The job installs kafka-chaos-${version}.tgz from this folder. Build that file with "npm pack" in a clone of kafka-chaos, and commit it here.`,
    );
  if (service === 'gitlab') {
    if (existsSync(gitlabPipeline)) notes.push(`Add ${path} to "include" in your ${gitlabPipeline}.`);
    else files.push({ path: gitlabPipeline, text: `include:\n  - ${path}\n`, summary: 'includes the job' });
    notes.push(`The job needs a pipeline schedule, and a runner with the tag docker-host: see ${path}.`);
  }
  return { files, notes };
}
