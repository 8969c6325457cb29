import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { ClusterFile } from '../../../src/drivers/attached/cluster-file.ts';
import { findInterrupted, openRepairJournal } from '../../../src/drivers/attached/damage-file.ts';
import { repairInterrupted } from '../../../src/drivers/attached/repair.ts';

const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-journal-'));
beforeAll(() => void vi.stubEnv('XDG_STATE_HOME', folder));
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

const cluster = { id: 'abc', kafka: '3.9', mode: 'kraft', nodes: [] } as unknown as ClusterFile;

test('a process that was killed leaves what has to be repaired, a living one nothing', () => {
  expect(findInterrupted()).toEqual([]);
  const own = openRepairJournal('own', cluster);
  own.add({ node: 'broker-1', do: 'start' });
  const module = join(import.meta.dirname, '../../../src/drivers/attached/damage-file.ts');
  const script = `import { openRepairJournal } from '${module}';
    const journal = openRepairJournal('killed', ${JSON.stringify(cluster)});
    journal.add({ node: 'broker-1', do: 'limit cpus', cpus: 2 });
    journal.add({ node: 'broker-1', do: 'limit cpus', cpus: 0.1 });
    journal.add({ node: 'broker-2', do: 'resume' });
    journal.add({ node: 'broker-3', do: 'start' });
    journal.remove({ node: 'broker-3', do: 'start' });
    const configure = (topic) => ({ do: 'configure', resource: { topic }, values: { 'min.insync.replicas': null } });
    journal.add(configure('orders'));
    journal.add(configure('payments'));
    journal.remove(configure('payments'));
    process.kill(process.pid, 'SIGKILL');`;
  spawnSync(process.execPath, ['--input-type=module-typescript', '--eval', script]);

  const [interrupted, ...others] = findInterrupted();
  expect(others).toEqual([]);
  expect(interrupted!.entries?.cluster).toEqual(cluster);
  expect(interrupted!.entries?.repairs).toEqual([
    { node: 'broker-1', do: 'limit cpus', cpus: 2 },
    { node: 'broker-2', do: 'resume' },
    { do: 'configure', resource: { topic: 'orders' }, values: { 'min.insync.replicas': null } },
  ]);
  interrupted!.close();
  own.close();
  expect(readdirSync(join(folder, 'kafka-chaos/attached'))).toEqual(['own.json']);
  own.remove({ node: 'broker-1', do: 'start' });
  own.close();
  expect(readdirSync(join(folder, 'kafka-chaos/attached'))).toEqual([]);
});

test.each(['', '{"owner":"{}","cluster":', '{}', 'null'])(
  'a damaged file is named once, and stops nothing: %j',
  async (content) => {
    openRepairJournal('own', cluster).close();
    const path = join(folder, 'kafka-chaos/attached/ab12cd34.json');
    writeFileSync(path, content);
    const said: string[] = [];
    expect(
      await repairInterrupted(
        () => true,
        (line) => said.push(line),
      ),
    ).toBe(0);
    expect(said).toEqual([expect.stringContaining(`${path}.damaged lists the faults`)]);
    expect(findInterrupted()).toEqual([]);
    rmSync(`${path}.damaged`);
  },
);
