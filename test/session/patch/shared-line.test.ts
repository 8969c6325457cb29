import { expect, test } from 'vitest';
import { getChangeKey, type SettingChange } from '../../../src/judge/diagnosis/changes.ts';
import { editClients } from '../../../src/session/patch/edit-clients.ts';
import { enterProject } from '../project/in-project.ts';

test.each([
  ['30000', true],
  ['40000', false],
])('the line for librdkafka also serves Java, which needs %s: %s', (value, isCovered) => {
  enterProject({ 'clients.properties': 'socket.timeout.ms=60000\ndelivery.timeout.ms=10000\n' });
  const changes = [
    { target: 'producer', library: 'librdkafka', name: 'message.timeout.ms', value: '30000' },
    { target: 'producer', library: 'java', name: 'delivery.timeout.ms', value },
  ] as SettingChange[];
  const [part] = editClients('clients.properties', ['librdkafka', 'java'], changes).parts;
  expect(part!.covers.includes(getChangeKey(changes[1]!))).toBe(isCovered);
});
