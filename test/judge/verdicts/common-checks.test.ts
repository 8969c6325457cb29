/** What ARCHITECTURE.md says about a new check, tried on a real history of each job. */

import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { broken, type Check, notChecked } from '../../../src/judge/extensions/check.ts';
import { commonChecks } from '../../../src/judge/verdicts/checks/index.ts';
import { evaluate } from '../../../src/judge/verdicts/evaluate.ts';
import { unpack } from '../../compatibility/unpack.ts';

const root = mkdtempSync(join(tmpdir(), 'kafka-chaos-checks-'));
beforeAll(() => unpack('run-4-observed', root));
afterAll(() => rmSync(root, { recursive: true }));

const brokersAtEnd: Check = {
  id: 'brokers-at-end',
  title: 'Enough brokers',
  judge: ({ cluster }) =>
    broken(`only ${cluster.nodes.filter(({ roles }) => roles.includes('broker')).length} brokers`),
};
const disks: Check = { id: 'disks', title: 'Clean disks', judge: () => notChecked('they cannot be read') };

test.each(['experiment', 'upgrade', 'watch'])('%s: a broken check fails, and a gap is named', async (job) => {
  const listed = commonChecks as Check[];
  listed.push(brokersAtEnd, disks);
  onTestFinished(() => void listed.splice(-2));
  const [history] = globSync(join(root, 'run-4-observed', job, '*/*/history.ndjson.gz'));
  const { outcome, decision } = await evaluate(history!);
  expect(outcome).toBe('failed');
  expect(decision!.reasons).toContain('only 3 brokers');
  expect(decision!.notChecked).toContainEqual(expect.objectContaining({ reason: 'they cannot be read' }));
});

test('the example of ARCHITECTURE.md is the code of a real check', () => {
  const read = (path: string) => readFileSync(join(import.meta.dirname, '../../..', path), 'utf8');
  const [, path, code] = /\[one of them\]\((.+?)\):\s+```ts\n(.+?)```/s.exec(read('ARCHITECTURE.md'))!;
  expect(read(path!)).toContain(code);
});
