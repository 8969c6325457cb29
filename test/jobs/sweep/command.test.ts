/** The whole command, with stored runs instead of clusters. */
import '../../with-extensions.ts';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import { serializeRun } from '../../../src/judge/formats/run-json.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { runExperiment } from '../../../src/runner/run.ts';
import type { Planned } from '../../../src/runner/suite/plan.ts';
import { execute } from '../../entry/commands/execute.ts';
import { enterProject } from '../../session/project/in-project.ts';

vi.mock('../../../src/runner/run.ts', () => ({ runExperiment: vi.fn() }));
vi.mock('../../../src/session/check-runs.ts', () => ({
  checkRuns: async (runs: Planned[]) => ({ runs, serviceLines: [], warnings: [] }),
}));
vi.mock('../../../src/drivers/docker/environment.ts', () => ({
  prepareEnvironment: async () => ({ kafkaVersion: '4.4.0', findOtherClusters: async () => [] }),
}));

vi.mock('../../../src/reports/write-reports.ts');
vi.mock('../../../src/session/display.ts', () => ({
  aboveLiveLines: (say: unknown) => say,
  showAboveRuns: () => ({ [Symbol.dispose]() {} }),
  display: () => ({ say() {}, progress() {}, end() {} }),
}));

const stored = readResults('results/reference/broker-session-timeout').results;

beforeEach(() => {
  enterProject({});
  vi.mocked(runExperiment)
    .mockReset()
    .mockImplementation(async (_, plan) => {
      const { experiment, set, n } = plan as unknown as Planned;
      const same = stored.filter((each) => each.experiment === experiment.name && `${each.set}` === `${set}`);
      const run = { ...same[n % same.length]!.run!, seed: n };
      writeFileSync(join(plan.folder, 'run.json'), serializeRun(run));
      return run;
    });
});

const sweep = (options: string) =>
  execute(['sweep', '--kafka', '4.4.0', '--seed', '1', ...options.split(' ')]);
const study = '--study broker-session-timeout --parallel 1 --out out';

test('leaves out the runs that the answer does not need, also when it is resumed', async () => {
  const { status, stdout, stderr } = await sweep(study);
  expect(stderr).toMatch(
    /^4 combinations .* 2 to 5 times in kraft: 24 to 60 runs, roughly \d+ to \d+ minutes/,
  );
  const runs = vi.mocked(runExperiment).mock.calls.length;
  expect(runs).toBeLessThan(50);
  expect(stderr).toContain(`${60 - runs} of 60 runs were not needed`);
  expect(stdout).toContain('Recommended: broker.session.timeout.ms=9000');
  expect(stdout + stderr).not.toMatch(/not run|have\s+only/);
  expect(status).toBe(0);
  expect(readResults('out').results.map(({ outcome }) => outcome)).toEqual(Array(runs).fill('passed'));

  const resumed = await sweep(study);
  expect(resumed.status, resumed.stderr).toBe(0);
  expect(runExperiment).toHaveBeenCalledTimes(runs);

  expect((await sweep(`${study} --repeat 5`)).status).toBe(0);
  expect(runExperiment).toHaveBeenCalledTimes(60);
});

const fourSettings = [
  'controller:broker.session.timeout.ms=3000,6000,9000,18000',
  'broker:broker.heartbeat.interval.ms=500,2000',
  'broker:replica.lag.time.max.ms=10000,30000',
  'broker:num.io.threads=4,8',
]
  .map((set) => `--set ${set}`)
  .join(' ');

test.each([
  ['--against leader-pauses', '2 to 5 times in kraft: 128 to 320 runs'],
  ['--against leader-pauses --repeat 4', '× 4 times in kraft: 256 runs'],
  // Without a recommendation, every outage is part of the answer.
  ['--points 8', '× 5 times in kraft: 40 runs'],
])('a sweep over four settings with %s says first how long it takes', async (options, extent) => {
  const { stdout } = await sweep(`kill-leader ${fourSettings} ${options} --dry-run`);
  expect(stdout.split('\n', 2).join(' ')).toMatch(new RegExp(`${extent}, roughly [\\d to]+ minutes$`));
});
