import { expect, test } from 'vitest';
import { requireUsedSettings } from '../../../src/features/service/run/used-settings.ts';
import { parseSettings } from '../../../src/model/cluster/settings.ts';

const clients = [
  { clientId: 'orders', sessionMs: 45_000, groupProtocol: 'classic' },
  { clientId: 'retries', sessionMs: 10_000, groupProtocol: 'classic' },
  { clientId: 'invoices', acks: -1 },
] as const;
const check = (set: string) => () => requireUsedSettings(parseSettings([set]), clients);

test('a setting that the requests contradict is refused', () => {
  expect(check('consumer:session.timeout.ms=6000')).toThrow(
    /ignores .*=6000: its requests show 45000, 10000/,
  );
  expect(check('consumer:group.protocol=consumer')).toThrow('KAFKA_CHAOS_CONSUMER_SETTINGS');
});

test.each([
  'consumer:session.timeout.ms=10000',
  'consumer:group.protocol=CLASSIC',
  'consumer:metadata.max.age.ms=5000',
  'producer:transaction.timeout.ms=5000',
])('%s contradicts no request', (set) => {
  expect(check(set)).not.toThrow();
});
