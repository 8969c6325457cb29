/** A run stops when a container that it depends on dies, and the suite goes on with the next run. */
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { killContainer, listResources } from './engine.ts';
import { moments } from './moments.ts';
import { resultsFolder, start } from './program.ts';

const experiment = fileURLToPath(new URL('fixtures/quick-kill.ts', import.meta.url));

// An engine of systemd may run the containers of other people.
const isOwnEngine = !existsSync('/run/systemd/system');

const deaths = [
  {
    kill: () => killContainer(/-toxiproxy$/),
    reason: /Toxiproxy.*137/,
  },
  {
    kill: () => killContainer(/-node-2-host$/),
    reason: /node-2.*137/,
  },
  ...(isOwnEngine
    ? [
        {
          kill: async () => void process.kill(Number(readFileSync('/var/run/docker.pid', 'utf8'))),
          reason: /Docker/,
        },
      ]
    : []),
];

test('runs whose Toxiproxy, host or engine dies say so within 10 s and keep their numbers; the next run passes', async () => {
  const out = resultsFolder();
  const runs = ['--mode', 'kraft-combined', '--repeat', `${deaths.length + 1}`, '--no-retry'];
  const program = start(['run', experiment, ...runs, '--out', out]);
  const diedAt: number[] = [];
  for (const [i, { kill }] of deaths.entries()) {
    await program.says(new RegExp(`(${RegExp.escape(moments.probing)}[^]*){${i + 1}}`));
    await kill();
    diedAt.push(Date.now());
  }
  const { stdout, stderr } = await program.ended;
  const { results } = readResults(out);
  for (const [i, { reason }] of deaths.entries()) {
    const { harness, safety, startedAt } = results[i]!.run!;
    const trouble = harness.troubles.find(({ task, what }) => task === 'environment' && reason.test(what));
    expect(trouble, stderr + stdout).toBeDefined();
    expect(Date.parse(startedAt) + trouble!.atMs - diedAt[i]!).toBeLessThan(10_000);
    expect(safety.acknowledged).toBeGreaterThan(0);
  }
  expect(results.at(-1)!.outcome, stderr + stdout).toBe('passed');
  expect(await listResources()).toEqual([]);
});
