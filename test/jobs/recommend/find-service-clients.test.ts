import { expect, test } from 'vitest';
import { findServiceClients } from '../../../src/jobs/recommend/find-service-clients.ts';
import { shopRun, toNight } from '../../features/service/shop-runs.ts';
import { writeResults } from '../../judge/analysis/tradeoff/literal-sweep.ts';
import { createFolder } from '../init/folder.ts';

const own = {
  clientId: 'billing',
  software: 'librdkafka',
  groupProtocol: 'classic',
  sessionMs: 45_000,
} as const;
const neighbour = { clientId: 'connect', isOther: true, acks: 1 } as const;

function find(consumer: Record<string, string>, producer: Record<string, string> = { acks: '1' }) {
  const run = shopRun('service-crashes', { clients: [own, neighbour] });
  run.workload.service!.command = './billing';
  run.workload.clientSettings = { 'session.timeout.ms': '45000' };
  const folder = createFolder({});
  writeResults(folder, { ...toNight(run), selection: {} });
  return findServiceClients('./billing', { producer, consumer }, folder, () => {});
}

test('the last run shows the timeouts of the service, but not those of its neighbours', () => {
  expect(find({ 'session.timeout.ms': '45000' })).toEqual([own]);
});

test('a timeout that has changed since then replaces what the run showed', () => {
  expect(find({ 'session.timeout.ms': '15000' })).toEqual([
    { clientId: 'billing', software: 'librdkafka', groupProtocol: 'classic' },
  ]);
});

test('so does another group protocol', () => {
  expect(find({ 'group.protocol': 'consumer' })).toEqual([{ clientId: 'billing', software: 'librdkafka' }]);
});

test('so does the removal of acks=1 from the file', () => {
  expect(find({ 'session.timeout.ms': '45000' }, {})![0]).not.toHaveProperty('sessionMs');
});
