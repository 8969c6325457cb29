import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { clients } from '../../src/commands/clients.ts';
import { runSelected } from '../../src/commands/run-selected.ts';
import { loadExperiment } from '../../src/runner/experiment/load.ts';
import { withApplications } from '../../src/runner/experiment/workload.ts';
import { terminalOf } from './quiet-terminal.ts';

vi.mock('../../src/commands/run-selected.ts', () => ({ runSelected: vi.fn(async () => ({ status: 0 })) }));

test('the clients get the settings of a file, and a setting that none of them has is named', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-clients-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const clientConfig = join(folder, 'client.properties');
  const settings = ['producer.acks=-1', 'enable.idempotence=True', 'request.timeout.ms=5000', 'socket.a=1'];
  writeFileSync(clientConfig, settings.join('\n'));
  const said: string[] = [];
  const say = (line: string) => said.push(line);
  await clients({ experiment: ['kill-leader'], clientConfig }, terminalOf(say));

  const { change } = vi.mocked(runSelected).mock.calls[0]![2]!;
  const { workload, ...experiment } = await loadExperiment('kill-leader');
  const changed = change!({ ...experiment, workload: withApplications(workload, [{ client: 'kafkajs' }]) });
  expect(changed.workload.applications).toMatchObject([{ acks: 'all', idempotent: true }]);
  expect(changed.workload.clientSettings).toMatchObject({ 'request.timeout.ms': '5000' });
  expect(said).toEqual([`${clientConfig}: none of the selected client libraries supports socket.a`]);
});
