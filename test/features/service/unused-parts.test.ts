import { expect, test } from 'vitest';
import { getUse } from '../../../src/entry/extensions.ts';
import { listUnusedParts } from '../../../src/session/unused-parts.ts';
import '../../with-extensions.ts';

const list = (command: string, options: object, files = {}) =>
  listUnusedParts(getUse(command), options, {
    project: undefined,
    files,
  }).map(({ subject }) => subject);

test('the login of a service in Compose is not checked, wherever the security comes from', () => {
  const compose = 'compose.yaml';
  const login = ['the TLS and login of your service'];
  const files = { brokerConfig: { security: 'SSL' } };
  expect(list('run', { compose, security: 'SSL' })).toEqual(login);
  expect(list('run', { compose, set: ['cluster:security=SSL'] })).toEqual(login);
  expect(list('run', { compose }, files)).toEqual(login);
  expect(list('run', { compose })).toEqual([]);
});

test('a rehearsal says that it had no clients of the team, and no load', () => {
  expect(list('upgrade', {})).toEqual(['your clients', 'catch-up under load']);
  expect(list('upgrade', { input: 'orders' })).toEqual(['catch-up under load']);
  expect(list('upgrade', { client: 'java', load: '1MB/s' })).toEqual([]);
});

test('a topic of the service that the topics file lacks is not checked', () => {
  const files = { topics: [{ name: 'orders' }, { name: 'receipts' }] };
  const service = { input: 'orders', output: 'receipts, invoices', deadLetters: 'rejected' };
  expect(list('run', service, files)).toEqual(['your partitions and replicas of invoices, rejected']);
  expect(list('run', { input: 'http://api:8080/orders?a=1,2', output: 'orders' }, files)).toEqual([]);
  // An existing cluster has the real topics.
  expect(list('watch', service, files)).toEqual([]);
  expect(list('run', { ...service, cluster: 'staging.yaml' }, files)).toEqual([]);
});
