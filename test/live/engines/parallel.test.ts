/** Two clusters of one node each. They may overload a small machine, so no test looks at a duration. */
import { writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import type { ExperimentInput } from '../../../src/runner/experiment/experiment.ts';
import { docker, listResources } from '../engine.ts';
import { resultsFolder, start } from '../program.ts';

/** Returns when both runs are probing. */
async function startTwoRuns(durationMs: number) {
  const out = resultsFolder();
  const experiment: ExperimentInput = {
    name: 'small',
    shows: 'Waits.',
    modes: ['kraft-combined'],
    sizes: { brokers: 1 },
    topic: { partitions: 1, replicationFactor: 1 },
    workload: { intervalMs: 200 },
    method: [{ do: 'wait', durationMs }],
    expectations: [{ name: 'no record is lost', measure: 'safety.lost', equals: 0 }],
  };
  writeFileSync(`${out}.ts`, `export default ${JSON.stringify(experiment)}`);
  const command = start(['run', `${out}.ts`, '--repeat', '2', '--parallel', '2', '--no-retry', '--out', out]);
  onTestFinished(async () => {
    command.process.kill();
    await command.ended;
  });
  await command.says(/probing each partition.*probing each partition/s);
  const ours = await listResources();
  const pids = (await docker.listContainers())
    .filter(({ Names }) => ours.includes(`container ${Names[0]}`))
    .map(({ Labels }): number => JSON.parse(Labels['kafka-chaos.owner']!).pid);
  const workers = [...new Set(pids)].filter((pid) => pid !== command.process.pid);
  expect(workers).toHaveLength(2);
  return { command, workers, out };
}

test('parallel runs have their own processes, and do not report each other as a disturbance', async () => {
  const { command, out } = await startTwoRuns(10_000);
  const { stderr } = await command.ended;
  const runs = readResults(out).results.map(({ run }) => run);
  expect(runs, stderr).toMatchObject([{ safety: { lost: 0 } }, { safety: { lost: 0 } }]);
  for (const run of runs) expect(run!.produce.ok).toBeGreaterThan(0);
  expect(stderr).not.toContain('may disturb');
  expect(await listResources()).toEqual([]);
});

test('nothing is left after Ctrl-C', async () => {
  const { command, workers } = await startTwoRuns(300_000);
  for (const pid of [command.process.pid!, ...workers]) process.kill(pid, 'SIGINT');
  await command.ended;
  expect(await listResources()).toEqual([]);
});

test('nothing is left after a kill -9 of one worker, and then of the command', async () => {
  const { command, workers } = await startTwoRuns(300_000);
  process.kill(workers[0]!, 'SIGKILL');
  await command.says(/the process of this run was killed by SIGKILL/);
  expect(await listResources()).not.toEqual([]);
  command.process.kill('SIGKILL');
  // The other worker keeps the output open until it has cleaned up.
  await command.ended;
  expect(await listResources()).toEqual([]);
});
