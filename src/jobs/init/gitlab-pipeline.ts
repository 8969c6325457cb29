/**
 * A GitLab schedule starts every job of a project's one pipeline file. So that file only chooses what to
 * include: the nightly jobs, or the team's own pipeline, which need not change.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments, stringify } from 'yaml';
import type { NewFile, Task } from './draft.ts';

const scheduleVariable = 'KAFKA_CHAOS_NIGHTLY';
const entryPath = '.gitlab-ci.yml';
/** Where the new entry waits until the team has moved its own file away. */
const newEntryPath = '.gitlab-ci.new.yml';
const teamPath = '.gitlab-ci.main.yml';
/** A repository can have several projects, each with its own job. */
const nightlyJobs = '.gitlab/kafka-chaos*.yml';

const emptyPipeline = `# Add your own jobs here. Until then, this one keeps the file valid: GitLab requires a job.
placeholder:
  script: echo
  rules:
    - when: never
`;

export const scheduleTask: Task = {
  text: `Under Build > Pipeline schedules, create a schedule for the default branch, and give that schedule the variable ${scheduleVariable} with the value true. If GitLab does not offer that, allow pipeline variables under Settings > CI/CD > Variables.`,
};

/** @param root the root of the repository, at which all paths in a pipeline begin */
export function draftGitlabPipeline(root: string): { files: NewFile[]; tasks: Task[] } {
  const entry = join(root, entryPath);
  const newEntry = join(root, newEntryPath);
  const team = join(root, teamPath);
  const summary = 'starts either the nightly job or your own jobs';
  if (!existsSync(entry)) {
    const text = `If your project uses Auto DevOps or a pipeline file in another place, include that pipeline in ${team}, and let GitLab use ${entry}.`;
    const files = [
      { path: entry, text: formatEntry(), summary },
      { path: team, text: emptyPipeline, summary: 'for your own jobs' },
    ];
    return { files, tasks: [{ text }] };
  }
  const pipeline = readFileSync(entry, 'utf8');
  if (pipeline.includes(nightlyJobs)) return { files: [], tasks: [] };
  const move: Task = {
    text: `Rename your pipeline with this command. The new ${entryPath} includes it unchanged, except on the nightly schedule. Validate the result in GitLab's pipeline editor.`,
    code: [`git mv ${entry} ${team} &&`, `  mv ${newEntry} ${entry}`],
  };
  const files = existsSync(newEntry) ? [] : [{ path: newEntry, text: formatEntry(pipeline), summary }];
  return { files, tasks: [move] };
}

/**
 * GitLab asks only for the inputs of the entry, so it declares those of the team's pipeline, and passes them
 * on.
 */
function formatEntry(teamPipeline = ''): string {
  const [header, body] = parseAllDocuments(teamPipeline);
  const spec = body && (header?.toJS() as { spec?: { inputs?: object } } | null)?.spec;
  const inputs = Object.keys(spec?.inputs ?? {}).map((name) => [name, `$[[ inputs.${name} ]]`]);
  const include = [
    { local: nightlyJobs, rules: [{ if: `$${scheduleVariable} == "true"` }] },
    {
      local: teamPath,
      ...(spec && { inputs: Object.fromEntries(inputs) }),
      rules: [{ if: `$${scheduleVariable} != "true"` }],
    },
  ];
  return [
    spec ? `${String(header).trimEnd()}\n---\n` : '',
    `# Your jobs belong in ${teamPath}. A job in this file would also run on the schedule of kafka-chaos.\n`,
    stringify({ include }),
  ].join('');
}
