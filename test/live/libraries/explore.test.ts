/** `explore` gets only a project file. Results stay in results/live-tests/libraries/explore-NAME. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { exitStatus } from '../../../src/base/errors.ts';
import { waitUntil } from '../../../src/base/promises.ts';
import { nameFault } from '../../../src/jobs/explore/coverage.ts';
import { type Counterexample, hasSearch, readSearch } from '../../../src/jobs/explore/search-file.ts';
import { toProject } from '../../corpus/case.ts';
import { cases } from '../../corpus/cases/index.ts';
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

/** Ends the search when it has reduced and repeated a violation of this guarantee. */
async function findViolation(
  name: string,
  project: Project,
  id: string,
): Promise<Counterexample & { file: string }> {
  const folder = getProjectFolder(`explore-${name}`);
  rmSync(folder, { recursive: true, force: true });
  const [config, out] = [await writeProject(folder, project), join(folder, 'search')];
  const running = start(['explore', '--for', '20m', '--seed', seed, '--config', config, '--out', out]);
  onTestFinished(() => void running.process.kill());
  const listFindings = (): Counterexample[] => (hasSearch(out) ? readSearch(out).findings : []);
  const findIndex = (): number =>
    listFindings().findIndex((each) => each.id === id && each.repeats.includes('broken'));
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

test.for<[name: string, project: Project, metric: 'rewound' | 'lost', faults: RegExp[]]>([
  ['rewind', toProject(cases.rewind!), 'rewound', [/OffsetFetch|SyncGroup/, /./]],
  ['planted', planted, 'lost', [/./, /stop-service/]],
])(
  'finds and reduces the bug: %s',
  { timeout: limitMs + 5 * 60_000 },
  async ([name, project, metric, faults]) => {
    const { shortest, cause = [], file } = await findViolation(name, project, `service.${metric}`);
    // Two faults remain only if each of them has passed alone.
    expect.soft(shortest?.faults.map(nameFault)).toEqual(faults.map((each) => expect.stringMatching(each)));
    expect.soft(cause).not.toEqual([]);

    const { results } = await runProject(`explore-${name}-again`, { ...project, experiments: [file] });
    expect(results[0]!.outcome).toBe('failed');
    expect(results[0]!.run?.service?.[metric]).toBeGreaterThan(0);
  },
);
