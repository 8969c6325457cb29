import { expect, test } from 'vitest';
import { findNewDefaults } from '../../../src/kafka/setup/broker-config.ts';
import { addInternalSettings } from '../../../src/model/cluster/internal-settings.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import { rejectUnknownSettings } from '../../../src/model/cluster/settings.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';

function check(version: string, key: string, value: string): void {
  const known = addInternalSettings(new Map(), version);
  rejectUnknownSettings(createTopology('kraft', defaultSizes), { broker: { [key]: value } }, version, known);
}

test('a setting that Kafka does not document exists in the releases that read it', () => {
  const key = 'log.initial.task.delay.ms';
  expect(() => check('3.8.0', key, '1000')).not.toThrow();
  expect(() => check('4.4.0', key, 'soon')).toThrow('is not a whole number');
  expect(() => check('3.7.2', key, '1000')).toThrow(`Kafka 3.7.2 has no setting "${key}"`);
  expect(() => check('4.0.2', 'metadata.log.segment.min.bytes', '1')).not.toThrow();
  expect(() => check('4.1.0', 'metadata.log.segment.min.bytes', '1')).toThrow('has no setting');
});

test('a setting that becomes documented has no new default', () => {
  const setting = { default: 'bidirectional', type: 'string', validValues: '' };
  const after = new Map([['group.consumer.migration.policy', setting]]);
  expect(findNewDefaults({}, addInternalSettings(new Map(), '3.9.2'), after)).toEqual([]);
});
