import { describe, expect, test } from 'vitest';
import { readParameters } from '../../../src/entry/commands/read-injection.ts';
import { readTypedTarget } from '../../../src/entry/commands/typed-target.ts';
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
    ['groupCoordinator=a,b=c', { groupCoordinator: 'a,b=c' }],
    ['any=2,of=broker', { any: 2, of: 'broker' }],
    ['isolate=broker-2,clients=true', { isolate: { node: 'broker-2' }, clients: true }],
    ['isolate=leaderOf=a/1', { isolate: { leaderOf: { topic: 'a', partition: 1 } } }],
    ['from=broker,to=others,service=quorum', { from: { allOf: 'broker' }, to: 'others', service: 'quorum' }],
    ['all-links', { from: 'everyone', to: 'everyone' }],
    [undefined, 'cluster'],
  ])('%s', (text, target) => {
    expect(readTypedTarget(text)).toEqual(target);
  });

  test('as the documentation writes them, without quotes', () => {
    const target = { leaderOf: { topic: 'orders', partition: 0 } };
    expect(readTypedTarget("{ leaderOf: { topic: 'orders', partition: 0 } }")).toEqual(target);
    expect(readTypedTarget('{leaderOf:{topic:orders,partition:0}}')).toEqual(target);
  });

  test('that are incomplete', () => {
    expect(() => readTypedTarget('{leaderOf')).toThrow(/cannot be parsed/);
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
