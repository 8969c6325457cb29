/** The CI workflows of this repository, and those that `init --ci` writes. */
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { createFolder, readFolder } from './jobs/init/folder.ts';
import { listLiveFiles, root, slowSuites } from './suites/suites.ts';

const read = (file: string) => readFileSync(join(root, file), 'utf8');
const names = slowSuites.map(({ name }) => name);

test('the scheduled workflow runs every slow suite', () => {
  const { jobs } = parse(read('.github/workflows/live.yml'));
  const GITHUB_OUTPUT = join(createFolder(), 'output');
  spawnSync('bash', ['-c', jobs.list.steps.at(-1).run], {
    cwd: root,
    env: { ...process.env, GITHUB_OUTPUT },
  });
  expect(readFileSync(GITHUB_OUTPUT, 'utf8')).toBe(`suites=${JSON.stringify(names)}\n`);
  for (const { suite } of jobs.test.strategy.matrix.exclude)
    expect(jobs[suite].steps.at(-1).run).toBe(`npm run test:${suite}`);
});

test('every slow suite has its script', () => {
  const { scripts } = JSON.parse(read('package.json'));
  for (const name of names) expect(scripts[`test:${name}`]).toBe(`${scripts.test} ${name}`);
});

// A live test that no job runs starts to fail without anybody noticing.
test('every live test file belongs to one suite', () => {
  const files = globSync('test/live/**/*.test.ts', { cwd: root });
  expect(files.length).toBeGreaterThan(0);
  expect(
    listLiveFiles()
      .map(({ path }) => path)
      .sort(),
  ).toEqual(files.sort());
});

test('every commit runs .ci/run, whose live tests exist', () => {
  expect(readSteps('.github/workflows/test.yml').at(-1)!.run).toBe('bash .ci/run');
  const named = read('.ci/run').match(/test\/live\/\S+/g)!;
  expect(listLiveFiles().map(({ path }) => path)).toEqual(expect.arrayContaining(named));
});

test('a release requires that all live tests have passed', () => {
  const commands = readSteps('.github/workflows/release.yml').map(({ run }) => run);
  expect(commands.join('\n')).toMatch(/^npm run test:release -- --status$.*^npm publish/ms);
});

type Step = Partial<Record<'id' | 'if' | 'run' | 'uses', string>>;
const readSteps = (file: string): Step[] =>
  Object.values<{ steps: Step[] }>(parse(read(file)).jobs).flatMap(({ steps }) => steps);
const github = readSteps('docs/examples/github-nightly.yml');
const gitlab = parse(read('docs/examples/gitlab-ci.yml'))['kafka-chaos'];

test.each(['docs/examples/github-nightly.yml', '.github/workflows/nightly.yml'])(
  '%s uses the gate, and saves its caches after a red night',
  (file) => {
    const steps = readSteps(file);
    const commands = steps.map(({ run }) => run).join('\n');
    expect(commands).toContain('--since nights');
    expect(commands).not.toContain('inputs.');
    const saves = steps.filter(({ uses }) => uses?.startsWith('actions/cache/save'));
    expect(saves).not.toEqual([]);
    for (const step of saves) expect(step.if).toMatch(/^always\(\)/);
  },
);

/** The first major version of each action that runs on Node 24. */
const firstOnNode24: Record<string, number> = {
  'actions/cache': 5,
  'actions/checkout': 5,
  'actions/download-artifact': 7,
  'actions/setup-go': 6,
  'actions/setup-java': 5,
  'actions/setup-node': 5,
  'actions/setup-python': 6,
  'actions/upload-artifact': 6,
  'docker/setup-compose-action': 2,
};

test('no action runs on the retired Node 20', () => {
  const files = globSync(['.github/workflows/*.yml', 'docs/examples/github-*.yml'], { cwd: root });
  const actions = files.flatMap((file) => [...read(file).matchAll(/uses: ([\w-]+\/[\w-]+)\S*@v(\d+)/g)]);
  expect(actions).not.toEqual([]);
  for (const [line, name, major] of actions)
    expect(Number(major), line).toBeGreaterThanOrEqual(firstOnNode24[name!]!);
});

test("GitLab's job publishes its report after a red night, and after a timeout", () => {
  expect(gitlab).toMatchObject({
    timeout: '2h',
    variables: { RUNNER_SCRIPT_TIMEOUT: '110m' },
    artifacts: { when: 'always' },
  });
});

test("the lines for docker:dind keep the variables of GitLab's job", () => {
  const enabled = read('docs/examples/gitlab-ci.yml').replaceAll(/# (?=services:|DOCKER_)/g, '');
  expect(parse(enabled)['kafka-chaos']).toMatchObject({
    services: ['docker:dind'],
    variables: { ...gitlab.variables, DOCKER_HOST: 'tcp://docker:2376' },
  });
});

describe("GitHub's job", () => {
  const findStep = (text: string): Step => github.find(({ run }) => run?.includes(text))!;
  const accepted = 'broker-hangs, "$(echo x)" *';
  const execute = ({ run }: Step, cwd: string) =>
    spawnSync('bash', ['-eo', 'pipefail', '-c', `timeout() { printf '%s|' "$@"; }\n${run}`], {
      cwd,
      env: { ...process.env, NIGHT: 'nights/12', ACCEPT_WORSE: accepted },
      encoding: 'utf8',
    });

  test("has a timeout that leaves a report, and passes the user's text as one argument", () => {
    expect(execute(findStep('kafka-chaos run'), createFolder()).stdout).toBe(
      `--foreground|--kill-after=5m|2h|kafka-chaos|run|--since|nights|--out|nights/12|--accept-worse|${accepted}|`,
    );
  });

  test('fails if a later night finds no baseline', () => {
    const step = findStep('no earlier night');
    expect(step.if).toContain("steps.nights.outputs.cache-matched-key == '' && github.run_number > 1");
    expect(execute(step, createFolder()).status).toBe(1);
  });

  test.each([[[12]], [[4, 5, 6, 7, 8, 9, 10, 11, 12]]])('keeps what the gate needs of %j', (nights) => {
    const needed = ['suite.json', 'baseline.json.gz', 'broker-hangs/kraft-1/run.json'];
    const list = (numbers: number[], files: string[]) =>
      numbers.flatMap((night) => files.map((file) => `${night}/${file}`));
    const all = [...list(nights, [...needed, 'report.html']), '13/did-not-start.log'];
    const folder = createFolder(Object.fromEntries(all.map((file) => [`nights/${file}`, 'x'])));
    expect(execute(findStep('-delete'), folder).status).toBe(0);
    const kept = Object.keys(readFolder(join(folder, 'nights')));
    expect(kept.sort()).toEqual(list(nights.slice(-7), needed).sort());
  });
});
