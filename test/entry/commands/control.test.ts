import { describe, expect, test } from 'vitest';
import { readParameters, readTarget } from '../../../src/entry/commands/control.ts';
import { ask } from '../../../src/entry/library/background.ts';

describe('targets on the command line', () => {
  test.each<[string | undefined, unknown]>([
    ['broker-1', { node: 'broker-1' }],
    ['active-controller', 'active-controller'],
    ['broker', { any: 1, of: 'broker' }],
    ['broker-1/controller', { between: { node: 'broker-1' }, and: { allOf: 'controller' } }],
    ['leaderOf=orders/0', { leaderOf: { topic: 'orders', partition: 0 } }],
    ['leaderOf=a.b-c/12', { leaderOf: { topic: 'a.b-c', partition: 12 } }],
    ['groupCoordinator=billing', { groupCoordinator: 'billing' }],
    ['allOf=controller', { allOf: 'controller' }],
    ['orders/0', { topic: 'orders', partition: 0 }],
    ['{"any":2,"of":"broker"}', { any: 2, of: 'broker' }],
    [undefined, 'cluster'],
  ])('%s', (text, target) => {
    expect(readTarget(text)).toEqual(target);
  });

  test('as the documentation writes them, without quotes', () => {
    const target = { leaderOf: { topic: 'orders', partition: 0 } };
    expect(readTarget("{ leaderOf: { topic: 'orders', partition: 0 } }")).toEqual(target);
    expect(readTarget('{leaderOf:{topic:orders,partition:0}}')).toEqual(target);
  });

  test('that are incomplete', () => {
    expect(() => readTarget('{leaderOf')).toThrow(/cannot be parsed/);
  });
});

test('parameters are JSON, or else text', () => {
  expect(readParameters(['latencyMs=200', 'direction=requests', 'topic={"a":"1"}'])).toEqual({
    latencyMs: 200,
    direction: 'requests',
    topic: { a: '1' },
  });
  expect(() => readParameters(['latencyMs'])).toThrow('use the form NAME=VALUE');
});

test('a cluster whose background process has ended can only be removed', async () => {
  await expect(ask('0badc0de', 'status', {})).rejects.toThrow(/is no longer running.*down 0badc0de$/);
});
