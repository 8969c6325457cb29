import { expect, test } from 'vitest';
import { describeChain } from '../../../src/features/service/chain.ts';
import { type ChainEvidence, findHops } from '../../../src/features/service/run/find-chain.ts';

/** @param services each with the topics that it reads, and those that it writes: "a b > c" */
function findPath(services: Record<string, string>, clues: Partial<ChainEvidence>) {
  const traffic = new Map(
    Object.entries(services).map(([name, topics]) => {
      const [reads, writes] = topics.split('>').map((each) => new Set(each.match(/\w+/g)));
      return [name, { reads: reads!, writes: writes! }];
    }),
  );
  const written = new Set(traffic.values().flatMap(({ writes }) => writes));
  const carriers = [...written].filter((topic) => topic !== clues.output && topic !== 'offsets');
  const hops = findHops({ traffic, carriers, named: [], storeUsers: [], ...clues });
  return hops && describeChain(hops);
}

const topics = { input: 'orders', output: 'out' };

test('a side branch is not on the path', () => {
  const services = { a: 'orders > priced audit', b: 'priced > out', auditor: 'orders audit >' };
  expect(findPath(services, topics)).toBe('orders → a → priced → b → out');
});

test('an API can also be the last service', () => {
  const services = { api: 'payments > orders', pay: 'orders > payments' };
  expect(findPath(services, { api: 'api', named: ['pay'], storeUsers: ['api'] })).toBe(
    'api → orders → pay → payments → api',
  );
});

test('an orchestrator is passed twice if the team names the service that it calls', () => {
  const services = { saga: 'orders replies > requests out', stock: 'requests > replies' };
  expect(findPath(services, { ...topics, named: ['stock'] })).toBe(
    'orders → saga → requests → stock → replies → saga → out',
  );
});

test('behind an outbox, the path begins at the connector', () => {
  const services = { connect: 'offsets > offsets events', shipping: 'events >' };
  expect(findPath(services, { api: 'api', named: ['shipping'] })).toBe('connect → events → shipping');
});

test('the path ends at the service that uses the store', () => {
  const services = { worker: 'orders > events', mailer: 'events >' };
  const clues = { input: 'orders', named: ['worker', 'mailer'], storeUsers: ['worker'] };
  expect(findPath(services, clues)).toBe('orders → worker');
});

test('of two equal paths, none is chosen', () => {
  const services = { a: 'orders > left', b: 'orders > right', join: 'left right > out' };
  expect(findPath(services, topics)).toBeUndefined();
});

test('if two services share the database, the team has to name the last one', () => {
  const services = { api: 'payments > orders', pay: 'orders > payments' };
  const clues = { api: 'api', storeUsers: ['api', 'pay'] };
  expect(findPath(services, { ...clues, named: ['pay'] })).toBeUndefined();
  expect(findPath(services, { ...clues, named: ['pay', 'api'] })).toBe('api → orders → pay → payments → api');
});
