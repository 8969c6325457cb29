import '../../with-extensions.ts';
import { mkdtempDisposableSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadExperiment } from '../../../src/runner/experiment/load.ts';
import { mergeClientSettings } from '../../../src/runner/experiment/workload.ts';
import { readWorkloadFlags } from '../../../src/session/options/workload.ts';

test('the clients get the settings of a file, and a setting that none of them has is named', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-clients-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const clientConfig = join(folder, 'client.properties');
  const settings = ['producer.acks=-1', 'enable.idempotence=True', 'request.timeout.ms=5000', 'socket.a=1'];
  writeFileSync(clientConfig, settings.join('\n'));
  const said: string[] = [];
  const say = (line: string) => said.push(line);
  const { addWorkload: change } = await readWorkloadFlags({ client: 'kafkajs', clientConfig }, say);
  const changed = change(await loadExperiment('kill-leader'));
  expect(changed.workload.applications).toMatchObject([{ acks: 'all', idempotent: true }]);
  expect(changed.workload.clientSettings).toMatchObject({ 'request.timeout.ms': '5000' });
  expect(said).toEqual([
    `${clientConfig}: kafkajs ignores socket.a, because kafka-chaos knows no such setting for this client`,
  ]);
});

test('a built-in service gets the timeouts of a file, unless --set overrides them', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-clients-'));
  const clientConfig = join(folder.path, 'client.properties');
  writeFileSync(clientConfig, 'transaction.timeout.ms=60000\nsession.timeout.ms=45000');
  const { addWorkload: change } = await readWorkloadFlags({
    builtInService: 'java-transactions',
    clientConfig,
  });
  const { workload } = change(await loadExperiment('service-instance-crashes'));
  expect(mergeClientSettings(workload, { consumer: { 'session.timeout.ms': '7000' } })).toMatchObject({
    producer: { 'transaction.timeout.ms': '60000' },
    consumer: { 'session.timeout.ms': '7000' },
  });
});
