/**
 * `watch` on a cluster that people use, for the changes that stay live or have no history. `npm test` judges
 * the histories of the others. `-t 'A1:|H7:'` selects changes.
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { compose } from '../attached/projects.ts';
import { changes } from './changes/index.ts';
import { discardCluster, tryChange } from './try-change.ts';

const folder = mkdtempSync(join(tmpdir(), 'in-use-answers-'));

afterAll(async () => {
  await discardCluster();
  console.log(`The table and the output of each watch are in ${folder}`);
});

describe.skipIf('missing' in compose)('watch', () => {
  for (const change of changes.filter(({ staysLive }) => staysLive))
    test(`${change.id}: ${change.name}`, async () => {
      const { mistakes, answer } = await tryChange(change, folder);
      expect(mistakes, `${change.why}\nIt printed: ${answer.firstLine}\n`).toEqual([]);
    });
});
