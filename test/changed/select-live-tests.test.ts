import { expect, test } from 'vitest';
import { affectsEveryRun, selectLiveTests } from './select-live-tests.ts';

const [disk, load, night] = ['faults/disk', 'load/verdicts', 'night'].map(
  (name) => `test/live/${name}.test.ts`,
);
const sources = new Map([
  [disk!, "inject({ fault: 'slow-disk' })"],
  [load!, "execute(['run', 'kill-leader'])"],
  [night!, "import { shop } from './shop.ts'; execute(['run', 'slow-disk-leader'])"],
  ['test/live/shop.ts', "import { faults } from './faults.ts';"],
  ['test/live/faults.ts', "export const faults = ['quota'];"],
  ['test/faults/disk.test.ts', "'slow-disk'"],
]);

test.each([
  ['src/faults/slow-disk.ts', [disk], false],
  ['experiments/core/kill-leader.ts', [load], false],
  ['src/features/load/run/pace.ts', [load], false],
  ['test/live/shop.ts', [night], false],
  ['test/live/faults.ts', [night], false],
  ['src/faults/quota.ts', [night], false],
  ['src/runner/run.ts', [], true],
  ['src/runner/README.md', [], false],
])('a change to %s names %j', (changed, files, isGeneral) => {
  expect([selectLiveTests([changed], sources), affectsEveryRun([changed])]).toEqual([files, isGeneral]);
});
