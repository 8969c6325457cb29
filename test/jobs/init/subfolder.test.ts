/** What `init` writes must work in another checkout, also if the project is not at its root. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { execute } from '../../entry/commands/execute.ts';
import { createFolder, readFolder } from './folder.ts';
import { runGitlabJob } from './gitlab-runner.ts';

const project = 'services/order desk';
const name = 'kafka-chaos-services-order-desk';

async function init(ci: string, others: Record<string, string> = {}, folder = project) {
  const root = createFolder({
    '.git/HEAD': '',
    'kafka/server.properties': 'num.partitions=3\n',
    [`${folder}/main.py`]: '',
    ...others,
  });
  const home = process.cwd();
  onTestFinished(() => process.chdir(home));
  process.chdir(join(root, folder));
  const brokerConfig = join(root, 'kafka/server.properties');
  const { status, stdout, stderr } = await execute(['init', '--broker-config', brokerConfig, '--ci', ci]);
  return { root, status, printed: (stdout + stderr).replaceAll(/\s+/g, ' '), files: readFolder(root) };
}

test("GitHub's workflow is at the root, and all its paths lead to the project", async () => {
  const { files, printed } = await init('github');
  const text = files[`.github/workflows/${name}.yml`]!;
  const { concurrency, jobs } = parse(text);
  expect(concurrency).toContain(name);
  expect(jobs.chaos.defaults.run['working-directory']).toBe(`./${project}`);
  const cached = jobs.chaos.steps.flatMap((step: { with?: { path?: string } }) => step.with?.path ?? []);
  const hashed = text.match(/hashFiles\(.*?\)/g)!.flatMap((call) => call.split("'").filter((_, i) => i % 2));
  const paths: string[] = [...cached, ...hashed].filter((path) => !path.includes('runner.temp'));
  expect(paths).toHaveLength(7);
  expect(paths.filter((path) => !path.startsWith(`${project}/`))).toEqual([]);
  expect(printed).not.toMatch(/will not find|is outside|not in a Git repository/);
});

test("GitLab's job is at the root, and leaves its results where it declares them", async () => {
  const { root, files } = await init('gitlab');
  expect(files).toHaveProperty(['.gitlab-ci.yml']);
  const job = parse(files[`.gitlab/${name}.yml`]!)[name];
  runGitlabJob(job, root, { registry: createFolder() });
  expect(Object.keys(readFolder(root))).toEqual(
    expect.arrayContaining([job.artifacts.reports.junit, `${job.artifacts.paths[0]}/suite.json`]),
  );
});

test("GitLab's pipeline is moved at the root", async () => {
  const { printed } = await init('gitlab', { '.gitlab-ci.yml': 'ship-it: { script: x }' });
  expect(printed).toContain('git mv ../../.gitlab-ci.yml ../../.gitlab-ci.main.yml');
});

test('a folder that a job cannot refer to is refused', async () => {
  const { status, printed, files } = await init('github', {}, 'a[1]');
  expect([status, printed]).toEqual([64, expect.stringContaining('cannot refer to the folder "a[1]"')]);
  expect(Object.keys(files)).toHaveLength(3);
});

const schema = 'node_modules/kafka-chaos/docs/kafka-chaos.schema.json';

test.each([
  ['outside the repository', {}, undefined],
  ['in the project', { [`${project}/${schema}`]: '{}' }, schema],
  ['at the root', { [schema]: '{}' }, `../../${schema}`],
])('with kafka-chaos installed %s, no file has a path of this machine', async (_, installed, expected) => {
  const { root, files } = await init('github', installed);
  expect(files[`${project}/kafka-chaos.yaml`]!.match(/\$schema=(.*)/)?.[1]).toBe(expected);
  expect(Object.values(files).join()).not.toContain(root);
});
