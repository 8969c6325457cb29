/** `explore` gets only a project file. Results stay in results/live-tests/libraries/explore. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { exitStatus } from '../../../src/base/errors.ts';
import { waitUntil } from '../../../src/base/promises.ts';
import { type Counterexample, hasSearch, readSearch } from '../../../src/jobs/explore/search-file.ts';
import { start } from '../program.ts';
import { getProjectFolder, type Project, writeProject } from './project.ts';
import { runProject } from './run-project.ts';

const limitMs = 20 * 60_000;
const seed = process.env.EXPLORE_SEED ?? '1';
const planted: Project = {
  library: 'librdkafka',
  program: 'librdkafka-hasty-shutdown',
  experiments: [],
  // It flushes each record, so it could not catch up at the usual rate on a busy machine.
  keys: { patience: '20s', 'input-rate': 6 },
};

/** Ends the search when it has reduced and repeated a loss. */
async function findLoss(): Promise<Counterexample & { file: string }> {
  const folder = getProjectFolder('explore');
  rmSync(folder, { recursive: true, force: true });
  const [config, out] = [await writeProject(folder, planted), join(folder, 'search')];
  const running = start(['explore', '--for', '20m', '--seed', seed, '--config', config, '--out', out]);
  onTestFinished(() => void running.process.kill());
  const listFindings = (): Counterexample[] => (hasSearch(out) ? readSearch(out).findings : []);
  const findIndex = (): number =>
    listFindings().findIndex((each) => each.id === 'service.lost' && each.repeats.includes('broken'));
  const isOver = async (): Promise<boolean> => findIndex() >= 0 || running.process.exitCode !== null;
  await waitUntil(isOver, { atMostMs: limitMs, pollMs: 1_000 });
  running.process.kill('SIGINT');
  const { status, stdout, stderr } = await running.ended;
  console.log(stderr + stdout);
  const index = findIndex();
  expect(index).toBeGreaterThanOrEqual(0);
  expect(status).not.toBe(exitStatus.passed);
  return { ...listFindings()[index]!, file: join(out, `found-${index + 1}.ts`) };
}

test('finds and reduces a loss that needs two faults', { timeout: limitMs + 5 * 60_000 }, async () => {
  const { shortest, cause = [], file } = await findLoss();
  // Two faults remain only if each of them has passed alone.
  expect.soft(shortest?.faults.map(({ fault }) => fault)).toEqual([expect.any(String), 'stop-service']);
  expect.soft(cause).not.toEqual([]);

  const { results } = await runProject('explore-again', { ...planted, experiments: [file] });
  expect(results[0]!.outcome).toBe('failed');
  expect(results[0]!.run?.service?.lost).toBeGreaterThan(0);
});
