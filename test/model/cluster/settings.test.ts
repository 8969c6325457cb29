import { describe, expect, test } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import { defaultSizes } from '../../../src/model/cluster/mode.ts';
import {
  findBrokenRule,
  mergeSettings,
  parseSettings,
  rejectReservedSettings,
  rejectUnknownSettings,
  rejectUnreadSettings,
} from '../../../src/model/cluster/settings.ts';
import { createTopology } from '../../../src/model/cluster/topology.ts';
import { getServerKey, isZooKeeperKey } from '../../../src/model/cluster/zookeeper-settings.ts';
import { readClusterFlags } from '../../../src/session/options/cluster.ts';

describe('--set role:key=value', () => {
  test('sets a key of a role to any value', () => {
    expect(parseSettings(['broker:a.b=1', 'zookeeper:tickTime=3000', 'broker:c=x=y:z'])).toEqual({
      broker: { 'a.b': '1', c: 'x=y:z' },
      zookeeper: { tickTime: '3000' },
    });
  });

  test('uses the last value of a key', () => {
    expect(parseSettings(['broker:a=1', 'broker:a=2'])).toEqual({ broker: { a: '2' } });
  });

  test.each(['broker.a=1', 'brokers:a=1', 'broker:a', ':a=1', 'broker:=1', ''])('rejects "%s"', (text) => {
    expect(() => parseSettings([text])).toThrow(UsageError);
  });
});

test('mergeSettings prefers the second settings', () => {
  const merged = mergeSettings({ broker: { a: '1', b: '1' } }, { broker: { b: '2' } });
  expect(merged.broker).toEqual({ a: '1', b: '2' });
});

describe('keys that kafka-chaos sets itself', () => {
  test.each(['broker:log.dirs', 'controller:node.id', 'zookeeper:dataDir', 'zookeeper:server.1'])(
    'rejects %s',
    (setting) => {
      const error = new UsageError(
        `setting ${setting}: kafka-chaos manages this setting itself, so you cannot change it; remove the setting`,
      );
      const settings = parseSettings([`${setting}=1`]);
      expect(() =>
        rejectUnknownSettings(createTopology('zk', defaultSizes), settings, '3.9.2', undefined),
      ).toThrow(error);
      expect(() => readClusterFlags({ set: [`${setting}=1`] }, ['zk'])).toThrow(error);
    },
  );

  test('accepts similar keys, and the same keys of the topic', () => {
    rejectReservedSettings(
      parseSettings(['broker:log.dir.failure.timeout.ms=1', 'zookeeper:tickTime=1', 'topic:port=1']),
    );
  });
});

test('isZooKeeperKey rejects misspelt keys', () => {
  expect(isZooKeeperKey('tickTime')).toBe(true);
  expect(isZooKeeperKey('server.4')).toBe(true);
  expect(isZooKeeperKey('ticktime')).toBe(false);
  expect(isZooKeeperKey('zookeeper.heartbeat.interval.ms')).toBe(false);
});

test('accepts the names of the ZooKeeper guide that the server does not read, and translates them', () => {
  expect(isZooKeeperKey('connectionMaxTokens')).toBe(true);
  expect(getServerKey('connectionMaxTokens')).toBe('connection_throttle_tokens');
  expect(getServerKey('tickTime')).toBe('tickTime');
});

describe('values that Kafka refuses', () => {
  const documented = (type: string, validValues = '') => ({ default: null, type, validValues });

  test.each([
    ['three', documented('int'), 'is not a whole number'],
    ['1.5', documented('long'), 'is not a whole number'],
    ['', documented('double'), 'is not a number'],
    ['yes', documented('boolean'), 'is neither true nor false'],
    ['524288', documented('int', '[1048576,...]'), 'is less than 1048576'],
    ['2', documented('double', '[0,...,1]'), 'is greater than 1'],
    [' 10 ', documented('int', '[1,...]'), undefined],
    ['-1', documented('int', '[1,...,9] or -1'), undefined],
    ['TRUE', documented('boolean'), undefined],
    ['3.9', documented('string', '[3.9-IV0]'), undefined],
  ])('%j: case %#', (value, setting, problem) => {
    expect(findBrokenRule(value, setting)).toBe(problem);
  });

  test('are rejected before the boot', () => {
    const known = new Map([['num.io.threads', documented('int', '[1,...]')]]);
    const settings = { broker: { 'num.io.threads': 'three' } };
    expect(() =>
      rejectUnknownSettings(createTopology('kraft', defaultSizes), settings, '4.4.0', known),
    ).toThrow(new UsageError('setting broker:num.io.threads: three is not a whole number'));
  });
});

describe('settings without effect', () => {
  test('of the other role are rejected, unless the right role has them too', () => {
    const broker = { 'broker.session.timeout.ms': '4000' };
    expect(() => rejectUnreadSettings('kraft', { broker })).toThrow(/set controller:broker.session/);
    rejectUnreadSettings('kraft', { broker, controller: broker });
  });
});
