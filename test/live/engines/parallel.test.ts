/** Two clusters of one node each. They may overload a small machine, so no test looks at a duration. */

import { writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { clusterLabel, ownerLabel } from '../../../src/drivers/docker/engine/ownership.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import type { ExperimentInput } from '../../../src/runner/experiment/experiment.ts';
import { docker, listResources } from '../engine.ts';
import { moments } from '../moments.ts';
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
  await command.says(new RegExp(`(${RegExp.escape(moments.probing)}.*){2}`, 's'));
  const ours = await listResources();
  const labels = (await docker.listContainers())
    .filter(({ Names }) => ours.includes(`container ${Names[0]}`))
    .map(({ Labels }) => Labels);
  const pids = labels.map((each): number => JSON.parse(each[ownerLabel]!).pid);
  const workers = [...new Set(pids)].filter((pid) => pid !== command.process.pid);
  expect(workers).toHaveLength(2);
  const clusters = [...new Set(labels.flatMap((each) => each[clusterLabel] ?? []))];
  return { command, workers, clusters, out };
}

test('parallel runs have their own processes, and do not report each other as a disturbance', async () => {
  const { command, clusters, out } = await startTwoRuns(10_000);
  const { stderr } = await command.ended;
  const runs = readResults(out).results.map(({ run }) => run);
  expect(runs, stderr).toMatchObject([{ safety: { lost: 0 } }, { safety: { lost: 0 } }]);
  for (const run of runs) expect(run!.produce.ok).toBeGreaterThan(0);
  // The note about another cluster has its id.
  const notes = runs.flatMap((run) => run!.harness.notes);
  expect(notes.filter(({ what }) => clusters.some((id) => what.includes(id)))).toEqual([]);
  expect(await listResources()).toEqual([]);
});

test('nothing is left after a kill -9 of one worker, and then of the command', async () => {
  const { command, workers } = await startTwoRuns(300_000);
  process.kill(workers[0]!, 'SIGKILL');
  await command.says('SIGKILL');
  expect(await listResources()).not.toEqual([]);
  command.process.kill('SIGKILL');
  // The other worker keeps the output open until it has cleaned up.
  await command.ended;
  expect(await listResources()).toEqual([]);
});
