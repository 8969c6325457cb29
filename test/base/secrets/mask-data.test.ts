import { expect, test } from 'vitest';
import { rememberSecret } from '../../../src/base/secrets/known-secrets.ts';
import { maskData } from '../../../src/base/secrets/mask-data.ts';
import { maskSetting } from '../../../src/base/secrets/mask-settings.ts';
import { compareItems } from '../../../src/kafka/requests/compare-inventory.ts';
import { literalResult } from '../../judge/literal-results.ts';

test.each([
  ['vendor.unlock', 'word', '***'],
  ['ssl.key.password', '123456', '***'],
  ['delegation.token.max.lifetime.ms', '1000', '1000'],
  ['vendor.password.prod', '123456', '***'],
  ['password.encoder.key.length', '128', '128'],
  ['key.serializer', 'com.shop.Keys', 'com.shop.Keys'],
  ['Net.ReadTimeout', '10s', '10s'],
  ['cleanup.policy', 'compact,delete', 'compact,delete'],
  ['topology.optimization', 'merge.repartition.topics', 'merge.repartition.topics'],
  ['schema.registry.url', 'https://me:a@b.invalid', 'https://me:***@b.invalid'],
  ['fault:as', 'silence', 'silence'],
  ['sasl.oauthbearer.jwks.endpoint.url', 'https://me:a@b.invalid', 'https://me:***@b.invalid'],
])('shows %s=%s as %s', (name, value, shown) => {
  expect(maskSetting(name, value)).toBe(shown);
});

test('a password that equals an id or a field name leaves the results as they are', () => {
  for (const password of ['kafka', '1', 'broker-1', 'inconclusive', 'kafkaVersion', 'kafka-chaos/run/4'])
    rememberSecret(password);
  const result = literalResult({ outcome: 'inconclusive' });
  expect(maskData(result)).toEqual(result);
});

test('a secret is masked in any field, also in a text without spaces', () => {
  rememberSecret('Any0Field');
  expect(
    maskData({
      record: '{"id":"{id}","token":"open-sesame"}',
      recordKey: 'api_key:open-sesame',
      evidence: { answer: 'Any0Field' },
    }),
  ).toEqual({ record: '{"id":"{id}","token":***}', recordKey: 'api_key:***', evidence: { answer: '***' } });
});

test('a client can have the name of a field with settings', () => {
  const client = { outcome: 'passed', windows: [{ fromMs: 1 }] };
  const clients = { config: client, settings: client, axes: client };
  expect(maskData(clients)).toEqual(clients);
});

test('reports that a hidden setting has changed, without its values', () => {
  const differences = compareItems('topic', { a: { 'vendor.x': 'one two' } }, { a: { 'vendor.x': 'three' } });
  expect(maskData(differences)).toMatchObject([{ text: 'topic a: vendor.x is ***, was ***' }]);
  expect(maskData({ 'brokers vendor.x before': 'one' })).toEqual({ 'brokers vendor.x before': '***' });
});

test('the names that join the events of a watch stay, even if they look like settings or equal a password', () => {
  rememberSecret('order-service');
  const acl = 'ACL User:CN=analyst,O=acme from host * DENY WRITE on TOPIC orders (LITERAL) was added';
  const observed = {
    allowed: ['order-service*'],
    commits: { set: [['orders-0 order-service', 7]], removed: [] },
    found: { set: [[acl, { stops: ['orders order-service'] }]], removed: [acl] },
    starts: [['k8s.order-service-0', 3]],
    retention: [['k8s.order-service', [null, 5]]],
  };
  expect(maskData(observed)).toEqual(observed);
  expect(maskData({ command: ['./roll.sh', 'order-service'] })).toEqual({ command: ['./roll.sh', '***'] });
});
