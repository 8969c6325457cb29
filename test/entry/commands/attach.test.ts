import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { describeRunningCluster } from '../../../src/drivers/attached/attach.ts';
import { attach } from '../../../src/entry/commands/attach.ts';
import { combinedFile } from './combined-file.ts';
import { terminalOf } from './quiet-terminal.ts';
import '../../with-extensions.ts';

vi.mock('../../../src/drivers/attached/attach.ts', () => ({ describeRunningCluster: vi.fn() }));
vi.mock('../../../src/drivers/docker/engine/engine.ts', () => ({
  connectEngine: () => Promise.reject(new Error('a unit test needs no Docker')),
}));

let folder: string;
let printed = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-attach-'));
  printed = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    printed += text;
    return true;
  });
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

async function attachTo(brokers: number): Promise<string> {
  const file = combinedFile(brokers, (n) => ({ container: `shop-kafka${n}-1` }));
  vi.mocked(describeRunningCluster).mockResolvedValue(file);
  expect(await attach({ address: 'localhost:19092', out: join(folder, 'cluster.yaml') }, terminalOf())).toBe(
    0,
  );
  return printed.replaceAll(/\s+/g, ' ');
}

test('recommends an experiment that runs on the cluster', async () => {
  expect(await attachTo(3)).toMatch(
    /run an experiment on the cluster: npm run chaos -- run kill-leader --cluster \S+ $/,
  );
});

test('with one broker, says why no experiment runs there, and what does', async () => {
  const text = await attachTo(1);
  expect(text).toContain(
    'can run on this cluster: the cluster has 1 broker, but these experiments need 3; write your own',
  );
  expect(text).not.toContain('chaos -- run');
});
