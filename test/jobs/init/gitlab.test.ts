import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { draftGitlabPipeline } from '../../../src/jobs/init/gitlab-pipeline.ts';
import { createFolder, readFolder } from './folder.ts';
import { acceptedText, type Night, runGitlabJob } from './gitlab-runner.ts';

function draftFiles(existing: Record<string, string>): Record<string, string> {
  const { files } = draftGitlabPipeline(createFolder(existing));
  return Object.fromEntries(files.map(({ path, text }) => [basename(path), text]));
}

const include = [
  { local: '.gitlab/kafka-chaos*.yml', rules: [{ if: '$KAFKA_CHAOS_NIGHTLY == "true"' }] },
  { local: '.gitlab-ci.main.yml', rules: [{ if: '$KAFKA_CHAOS_NIGHTLY != "true"' }] },
];

test.each(['deploy: { script: x }', '---\ninclude: { template: Deploy.yml }', 'stages: [', ''])(
  'the schedule includes nothing of the pipeline %j',
  (pipeline) => {
    const files = draftFiles({ '.gitlab-ci.yml': pipeline });
    expect(Object.keys(files)).toEqual(['.gitlab-ci.new.yml']);
    expect(parse(files['.gitlab-ci.new.yml']!)).toEqual({ include });
  },
);

test('a repository without a pipeline gets a file for its later jobs', () => {
  const files = draftFiles({});
  expect(parse(files['.gitlab-ci.yml']!)).toEqual({ include });
  expect(parse(files['.gitlab-ci.main.yml']!).placeholder.rules).toEqual([{ when: 'never' }]);
});

test("the team's pipeline still gets its inputs", () => {
  const files = draftFiles({ '.gitlab-ci.yml': 'spec: { inputs: { to: { default: test } } }\n---\na: {}' });
  expect(parseAllDocuments(files['.gitlab-ci.new.yml']!).map((each) => each.toJS())).toEqual([
    { spec: { inputs: { to: { default: 'test' } } } },
    { include: [include[0], { ...include[1], inputs: { to: '$[[ inputs.to ]]' } }] },
  ]);
});

test('a second project needs no other pipeline file', () => {
  expect(draftGitlabPipeline(createFolder(draftFiles({})))).toEqual({ files: [], tasks: [] });
  expect(draftFiles({ '.gitlab-ci.yml': '', '.gitlab-ci.new.yml': '' })).toEqual({});
});

const example = new URL('../../../docs/examples/gitlab-ci.yml', import.meta.url);
const job = parse(readFileSync(example, 'utf8'))['kafka-chaos'];

/** Each night has an empty folder, as on another runner. */
const runNight = (night: Night) => runGitlabJob(job, createFolder(), night);

test('a night without a baseline ends with a warning, unless it is red', () => {
  const { status, stdout } = runNight({ registry: createFolder() });
  expect(status).toBe(job.allow_failure.exit_codes);
  expect(stdout).toContain(`run|--since|nights|--out|nights/1|--accept-worse|${acceptedText}|`);
  expect(stdout).toContain('No earlier night was found');
  expect(runNight({ registry: createFolder(), status: 1 }).status).toBe(1);
});

test('every runner gets the measurements of the last seven nights, also of red ones', () => {
  const registry = createFolder();
  for (let number = 4; number < 12; number++) runNight({ registry, number, status: 1 });
  expect(runNight({ registry, number: 12 })).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('earlier: 5 6 7 8 9 10 11\n'),
  });
  const saved = execFileSync('tar', ['-tzf', 'nights.tar.gz'], { cwd: registry, encoding: 'utf8' });
  expect(saved.match(/(?<=nights\/12\/).*/g)!.sort()).toEqual([
    'a/kraft-1/run.json',
    'baseline.json.gz',
    'suite.json',
  ]);
});

test.each([
  ['download', 2],
  ['upload', 22],
] as const)('a refused %s of the baseline fails the job', (refused, status) => {
  expect(runNight({ registry: createFolder(), refused }).status).toBe(status);
});

test('a night that ran out of time is red, and leaves its report', () => {
  const folder = createFolder();
  expect(runGitlabJob(job, folder, { registry: createFolder(), status: 124 }).status).toBe(124);
  expect(readFolder(folder)).toHaveProperty([job.artifacts.reports.junit]);
});
