/** The part of its night that is special about each example team. Select a team with -t shop. */
import { beforeEach, expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { listUsedAcceptances } from '../../../src/judge/verdicts/objectives/acceptances.ts';
import { expectNoLeftovers, expectStatus, openProject } from './project.ts';

beforeEach(expectNoLeftovers);

/** The experiment `weakIn` needs `accept`. */
test.each([
  { team: 'shop', weakIn: 'broker-crashes', others: ['zone-is-lost'] },
  { team: 'logistics', weakIn: 'service-crashes', others: ['zookeeper-crashes', 'client-crashes'] },
  { team: 'payments', weakIn: 'broker-crashes', others: ['service-dies-before-commit', 'stalled-disk'] },
])('$team passes with what it accepts', async ({ team, weakIn, others }) => {
  const { start, out } = await openProject(team, 'run');
  await expectStatus(start('run', '--dry-run'), 0);
  await expectStatus(start('upgrade', '--dry-run'), 0);

  await expectStatus(start('run', weakIn, ...others, '--out', out), 0);
  const { run } = readResults(out).results.findLast(({ experiment }) => experiment === weakIn)!;
  expect(listUsedAcceptances(run!)).toHaveLength(1);
  expect(run!.service).toMatchObject({ violations: 0 });
});
