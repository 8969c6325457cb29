import { describe, expect, test } from 'vitest';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import type { Settings } from '../../../src/model/cluster/settings.ts';
import { loadExperiment } from '../../../src/runner/experiment/load.ts';
import { refuseRun, refuseUnknownClientSettings } from '../../../src/runner/experiment/refuse-run.ts';
import { checkExperiment } from '../../../src/runner/experiment/validate-mode.ts';
import '../../with-extensions.ts';

const driver = {
  kafkaVersion: '4.4.0',
  readSettings: async () => new Map([['linger.ms', { default: '5', type: 'long', validValues: '' }]]),
};

function check(settings: Settings, ...clients: string[]) {
  const experiment = checkExperiment(
    {
      name: 'settings',
      shows: 'Settings of clients.',
      workload: { applications: clients.map((client) => ({ client })) },
      method: [],
      expectations: [{ name: 'nothing is lost', measure: 'safety.lost', equals: 0 }],
    },
    'test',
  );
  return refuseUnknownClientSettings(driver, { experiment, settings });
}

describe('a setting of clients', () => {
  test.each([
    [{ producer: { 'linger.ms': '1' } }, ['java', 'kafkajs']],
    [{ producer: { requestTimeout: '1' } }, ['java', 'kafkajs']],
    [{ consumer: { sessionTimeout: '6000' } }, ['java']],
  ])('is accepted if one of them has it: %o', async (settings, clients) => {
    await expect(check(settings, ...clients)).resolves.toBeUndefined();
  });

  test('is refused by its name if none has it', async () => {
    const settings = { producer: { 'socket.timeout.ms': '1' } };
    await expect(check(settings, 'java', 'kafkajs')).rejects.toThrow(
      '--set producer:socket.timeout.ms: the Java producer of Kafka 4.4.0 has no such setting',
    );
    await expect(check(settings, 'kafkajs')).rejects.toThrow(
      /producer:socket.timeout.ms: none of the selected clients/,
    );
  });
});

test("the keys of topics and of MirrorMaker's clients are those of the Kafka version", async () => {
  const experiment = await loadExperiment('region-lost');
  const refuse = (settings: Settings) =>
    refuseRun({ experiment, settings, mode: 'kraft', sizes: defaultSizes }, driver);
  await expect(refuse({ topic: { 'lingr.ms': '1' } })).rejects.toThrow(
    '--set topic:lingr.ms: Kafka 4.4.0 has no topic setting "lingr.ms"; did you mean linger.ms?',
  );
  await expect(refuse({ mirror: { 'standby.producer.lingr.ms': '1' } })).rejects.toThrow(
    'has no producer setting "lingr.ms"',
  );
  const mirror = { 'producer.override.linger.ms': '1', 'consumer.poll.timeout.ms': '1', 'tasks.max': '2' };
  await expect(refuse({ mirror })).resolves.toBeUndefined();
});
