/** The edits that keep a team's jobs off the nightly schedule, and change none of its other pipelines. */
import type { Task } from '../draft.ts';
import { scheduleCondition, scheduleVariable } from './conditions.ts';
import type { Pipeline, Section } from './read-pipeline.ts';
import { isScheduled } from './rules.ts';

const firstRule: Task = {
  text: 'Put this rule first in the rules that each of these jobs has or inherits:',
  code: [`- if: ${scheduleCondition}`, '  when: never'],
};

// A second rule with `when: on_success` would make a manual job start by itself.
const onlyRule: Task = {
  text: 'Add these lines to each of these jobs:',
  code: ['rules:', `  - if: $${scheduleVariable} != "true"`],
};

/** Without workflow rules, GitLab leaves a job out of merge request pipelines until it has rules. */
const onlyRuleWithoutWorkflow: Task = {
  ...onlyRule,
  code: ['rules:', `  - if: $${scheduleVariable} != "true" && $CI_MERGE_REQUEST_IID == null`],
};

const exception: Task = {
  text: 'Add these lines to each of these jobs. If it has a list under "except", move that list to "except: refs":',
  code: ['except:', '  variables:', `    - ${scheduleCondition}`],
};

export function listExclusions(pipeline: Pipeline): Task[] {
  const scheduled = [...pipeline.jobs].filter(([, job]) => isScheduled(job) !== false);
  const byEdit = Map.groupBy(scheduled, ([, job]) => chooseEdit(job, pipeline));
  return Array.from(byEdit, ([edit, jobs]) => {
    const names = jobs.map(([name, job]) => (isScheduled(job) ? name : `possibly ${name}`));
    return { ...edit, text: `The schedule's pipeline would also contain ${names.join(', ')}. ${edit.text}` };
  });
}

function chooseEdit({ rules, only, except }: Section, { workflow, unread }: Pipeline): Task {
  if (only || except) return exception;
  if (rules) return firstRule;
  // An unread file may give the job rules, which new rules would silently replace.
  if (unread.length > 0) return exception;
  return workflow.rules ? onlyRule : onlyRuleWithoutWorkflow;
}
