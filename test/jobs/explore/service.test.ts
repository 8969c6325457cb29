import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { getUse } from '../../../src/entry/extensions.ts';
import { serviceSchema } from '../../../src/features/service/run/experiment/service.ts';
import { nameFault } from '../../../src/jobs/explore/coverage.ts';
import { createExperiment } from '../../../src/jobs/explore/create-experiment.ts';
import { writeExperiment } from '../../../src/jobs/explore/finding-files.ts';
import { makeUpRounds } from '../../../src/jobs/explore/make-up-rounds.ts';
import { listChoices } from '../../../src/jobs/explore/menu.ts';
import { splitRounds } from '../../../src/jobs/explore/rounds.ts';
import { continueSearch, makeUpFirst, type Seeker } from '../../../src/jobs/explore/search.ts';
import { createSearch, readSearch, writeSearch } from '../../../src/jobs/explore/search-file.ts';
import { listServiceChoices } from '../../../src/jobs/explore/service-menu.ts';
import { summarizeSearch } from '../../../src/jobs/explore/summary.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import { createRandom } from '../../../src/runner/random.ts';
import { resolveSetup } from '../../../src/session/team-setup.ts';
import { execute } from '../../entry/commands/execute.ts';
import { literalRun } from '../../judge/literal-results.ts';

const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-explore-'));
afterAll(() => rmSync(folder, { recursive: true }));

const topics = { input: 'orders', output: 'invoices' };
const ofKafka = listChoices(createTopology('kraft', defaultSizes));
const choices = listServiceChoices(serviceSchema.parse(topics), ofKafka);
const about = { seed: 1, kafkaVersion: '4.4.0', request: '{"kafka":"4.4.0"}', hasService: true };
const config = join(folder, 'kafka-chaos.yaml');
writeFileSync(join(folder, 'billing'), '');
writeFileSync(config, 'kafka: 4.4.0\nservice-command: ./billing\ninput: orders\noutput: invoices');

async function dryRun(line: string): Promise<string> {
  const { status, stdout, stderr } = await execute([...line.split(' '), '--seed', '1', '--dry-run']);
  expect(status, stderr).toBe(0);
  return (stderr + stdout).replaceAll(/\s+/g, ' ');
}

test.each([
  ['options', `--service-command ${folder}/billing --input orders --output invoices`],
  ['a project file', `--config ${config}`],
  ['a project with TLS', `--config ${config} --security SSL`],
])('D2: explore tests the service of %s', async (_, options) => {
  const plan = await dryRun(`explore ${options}`);
  expect(plan).toMatch(/\/billing.*requests of the service.*(kill|stop)-service/);
  expect(plan).not.toContain('-store');
});

test('a stored search without the service of the project continues without it', async () => {
  writeSearch(folder, createSearch({ ...about, hasService: undefined }));
  const plan = await dryRun(`explore --config ${config} --out ${folder}`);
  expect(plan).toContain('does not check the records of your service');
  expect(plan).not.toContain('billing');
});

test('run accepts the file of a finding, and does not limit the outage that it forces', async () => {
  const { equip } = await resolveSetup(
    getUse('explore'),
    { ...topics, serviceCommand: './old' },
    { say() {} },
  );
  const withoutStore = choices.filter(({ fault }) => !fault.endsWith('-store'));
  const faults = makeUpFirst(createSearch(about), withoutStore);
  const experiment = equip(createExperiment('found-1', 'A loss.', faults, { hasService: true }));
  const file = join(folder, 'found-1.ts');
  writeFileSync(file, writeExperiment({ experiment, settings: {}, sizes: defaultSizes }));
  const plan = await dryRun(`run ${file} --config ${config} --max-outage 17s`);
  expect(plan).toContain('./billing');
  expect(plan).not.toMatch(/17(\.0)? s/);
});

test('reduces a loss to the two faults that must overlap, and then avoids them', async () => {
  const [search, end] = [createSearch(about), new AbortController()];
  const needed = /drop Produce[^|]*stop-service/;
  const service = {
    lost: 1,
    duplicated: 0,
    malformed: 0,
    inputs: 9,
    violations: 1,
    expect: 'at-least-once',
    causes: [],
    lostIn: ['invoices'],
  };
  const failed = { name: 'at least once', measure: 'service.violations', measured: 1, outcome: 'failed' };
  const seeker: Seeker = {
    say() {},
    saved() {},
    async run({ method }, runFolder) {
      mkdirSync(runFolder, { recursive: true });
      const steps = method.map((step) =>
        step.do === 'inject' ? nameFault(step) : step.do.replace('heal', '|'),
      );
      return literalRun(needed.test(steps.join()) ? ({ service, expectations: [failed] } as never) : {});
    },
    async confirm() {
      end.abort(new Error('done'));
      return [{ judgement: 'broken' }];
    },
  };
  await expect(
    continueSearch(search, { choices, forMs: 20_000, folder }, seeker, end.signal),
  ).rejects.toThrow('done');

  const stored = readSearch(folder);
  expect(stored.findings).toMatchObject([{ id: 'service.lost', shortest: { faults: { length: 2 } } }]);
  expect(summarizeSearch(stored, choices)).toMatch(
    /drop Produce.*, then stop-service.*\n.*cause is unknown\n.*missing from invoices/,
  );
  for (let seed = 0; seed < 30; seed++)
    for (const round of splitRounds(makeUpRounds(choices, createRandom(seed), { ...stored, runs: [] })))
      expect(round.map(nameFault).join()).not.toMatch(needed);
});
