/** A rolling upgrade with a rollback. The journey upgrades a KRaft cluster. */
import { expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { listResources } from '../engine.ts';
import { execute, resultsFolder } from '../program.ts';
import { readChecklist } from './checklist.ts';

test('upgrades two brokers with ZooKeeper, after a rollback', async () => {
  const out = resultsFolder();
  const args = 'upgrade --mode zk --brokers 2 --from 3.6.2 --to 3.9.2 --rollback-after brokers'.split(' ');
  const { status, stdout, stderr } = await execute([...args, '--out', out]);
  expect(status, stderr + stdout).toBe(0);
  const run = readResults(out).results.at(-1)!.run!;
  const { actions, safety } = run;
  expect(actions.map(({ kafka, raised }) => kafka ?? raised)).toEqual([
    ...['3.9.2', '3.9.2', '3.6.2', '3.6.2', '3.9.2', '3.9.2'],
    { 'inter.broker.protocol.version': '3.9' },
  ]);
  expect(safety).toMatchObject({ lost: 0, divergent: 0 });
  expect(readChecklist(run)).toMatchObject({ steps: true, versions: true, rollback: true });
  expect(await listResources()).toEqual([]);
});
