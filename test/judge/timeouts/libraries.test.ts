/** The advice for a library has only settings of its version, and weakens none of its defaults. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { formatCommand } from '../../../src/base/format-command.ts';
import { plainSyntax } from '../../../src/jobs/recommend/pages/lines.ts';
import { formatAdvice } from '../../../src/jobs/recommend/pages/text.ts';
import { type Advice, advise, listAdvisedSettings } from '../../../src/judge/timeouts/advise.ts';
import { estimateFailoverMs } from '../../../src/judge/timeouts/estimates.ts';
import type { Team } from '../../../src/judge/timeouts/team.ts';
import { type ServiceLibrary, spellInLibrary } from '../../../src/model/cluster/libraries/index.ts';
import type { ServiceClient } from '../../../src/model/cluster/libraries/service-client.ts';
import { expectAccepted } from '../../live/libraries/build-clients.ts';
import { packages } from '../../live/libraries/install.ts';

/** @param seen what the requests of the service show; missing before its first run */
function adviseService(library: ServiceLibrary, seen?: Partial<ServiceClient>, more?: Partial<Team>): Advice {
  const serviceClients = seen && [{ clientId: 'billing', acks: -1, sessionMs: 30_000, ...seen }];
  const team: Team = { mode: 'kraft', pauseMs: 2_000, clients: [], settings: {}, hasService: true };
  return advise({ ...team, serviceClient: library, serviceClients, ...more }, 30_000)[0]!;
}

const listValues = ({ changes }: Advice, role = 'producer'): Record<string, number> =>
  Object.fromEntries(changes.filter((each) => each.role === role).map(({ name, value }) => [name, value]));

const print = (advice: Advice): string =>
  formatAdvice([advice], { maxOutageMs: 30_000, syntax: plainSyntax, lacksReplicas: false })
    .join(' ')
    .replaceAll(/\s+/g, ' ');

test.for(['kafkajs', 'platformatic'] as const)('%s builds its clients from its advice', async (library) => {
  const program = join(import.meta.dirname, `../../live/libraries/services/build-${library}.mjs`);
  await expectAccepted(
    { library, version: packages[library][2] },
    formatCommand([process.execPath, program]),
    30,
  );
});

describe('kafka-python', () => {
  const newNames = ['delivery_timeout_ms', 'transaction_timeout_ms'];
  const listNames = ({ situation }: Advice): string[] =>
    listAdvisedSettings(situation).map(({ name }) => name);

  test('2.0.2 gets no name of 2.2, and no more retries, because it lacks idempotence', () => {
    const advice = adviseService('kafka-python', { clientId: 'kafka-python-2.0.2' });
    expect(listNames(advice).filter((name) => newNames.includes(name))).toEqual([]);
    expect(Object.keys(listValues(advice))).not.toContain('retries');
    expect(print(advice)).toMatch(
      /withholds a change of request_timeout_ms and retries, .* Use a library or a version/,
    );
  });

  test('2.2 keeps its unlimited retries', () => {
    const advice = adviseService('kafka-python', { software: 'kafka-python', version: '2.2.7' });
    expect(listNames(advice)).toContain('delivery_timeout_ms');
    expect(listValues(advice)).not.toHaveProperty('retries');
  });

  test('an unknown version gets no value that depends on it, and the advice says so', () => {
    const advice = adviseService('kafka-python');
    expect(listNames(advice).filter((name) => [...newNames, 'retries'].includes(name))).toEqual([]);
    expect(print(advice)).toMatch(/Not checked: the version of kafka-python.* Not checked: the retries/);
  });

  test('transactions prove that it has their timeout', () => {
    const advice = adviseService('kafka-python', undefined, { transactions: 'own' });
    expect(listValues(advice)).toHaveProperty('transaction_timeout_ms');
  });
});

test.each<[ServiceLibrary, string, string, boolean]>([
  ['librdkafka', 'confluent-kafka-python', '1.8.2-rdkafka-1.8.2', false],
  ['librdkafka', 'confluent-kafka-javascript', '1.2.0-librdkafka-2.8.0', true],
  ['librdkafka', 'librdkafka', '1.9.0', true],
  ['spring', 'apache-kafka-java', '2.6.3', false],
  ['java', 'apache-kafka-java', '2.7.0', true],
  ['franz-go', 'kgo', 'v1.8.0', false],
  ['franz-go', 'kgo', 'v1.22.5', true],
  ['sarama', 'sarama', 'v0.3.1', true],
])('%s, as %s %s, has a connection timeout: %s', (library, software, version, hasIt) => {
  const advice = adviseService(library, { software, version });
  const keys = listAdvisedSettings(advice.situation).map(({ key }) => key);
  expect(keys.includes('socket.connection.setup.timeout.ms')).toBe(hasIt);
  expect(print(advice).includes('waits for a silent broker, because it has no')).toBe(!hasIt);
});

test('the advice turns off ApiVersionsRequest only if sarama sends the request', () => {
  expect(listValues(adviseService('sarama', { software: 'sarama' }))).toHaveProperty('ApiVersionsRequest');
  expect(listValues(adviseService('sarama', {}))).not.toHaveProperty('ApiVersionsRequest');
});

test('platformatic gets a number of retries only if its producers are known to have a limit', () => {
  const hasRetries = (advice: Advice): boolean => 'retries' in listValues(advice);
  const plain = { clientId: 'billing', acks: -1, isIdempotent: false };
  const mixed = [plain, { ...plain, isIdempotent: true }];
  expect(hasRetries(adviseService('platformatic', plain))).toBe(true);
  expect(hasRetries(adviseService('platformatic', { isIdempotent: true }))).toBe(false);
  expect(hasRetries(adviseService('platformatic', undefined, { serviceClients: mixed }))).toBe(false);
  expect(hasRetries(adviseService('platformatic'))).toBe(false);
  expect(print(adviseService('platformatic'))).toContain('Not checked: the retries of your producer');
});

test.each([
  [74, 100],
  [374, 500],
  [749, 1_000],
  [499, 1_500],
  [1_999, 3_000],
  [8_999, 10_000],
])(
  'a fetch of kafka-go that waits %d ms shows a MaxWait of %d ms, which is not raised',
  (fetchWaitMs, ms) => {
    const advice = adviseService('kafka-go', { fetchWaitMs });
    const found = listAdvisedSettings(advice.situation).find(({ name }) => name === 'ReaderConfig.MaxWait');
    expect(found?.current).toBe(ms);
    expect(advice.values.consumerRequest).toBeLessThanOrEqual(ms);
  },
);

test('transactions get the timeout that the library has for them, and none if it has no transactions', () => {
  const ofPlatformatic = adviseService('platformatic', { transactionMs: 5_000 });
  expect(listValues(ofPlatformatic).timeout).toBeGreaterThan(5_000);
  expect(print(adviseService('kafka-go'))).not.toContain('transaction');
});

test('the request timeout of an aiokafka producer outlasts the failover, because its records expire', () => {
  const advice = adviseService('aiokafka', {});
  expect(listValues(advice).request_timeout_ms).toBeGreaterThan(
    estimateFailoverMs(advice.values, advice.situation),
  );
});

test.each<[ServiceLibrary, string, boolean]>([
  ['aiokafka', '0.12.0', true],
  ['kafka-python', '2.0.2', true],
  ['kafka-python', '2.2.7', true],
  ['kafka-python', '3.0.13', false],
])('a shorter request timeout of %s %s has a cost for rebalances: %s', (library, version, hasIt) => {
  const { changes } = adviseService(library, { clientId: `${library}-${version}`, isIdempotent: true });
  const { cost } = changes.find(({ role, key }) => role === 'consumer' && key === 'request.timeout.ms')!;
  expect(cost.includes('JoinGroup')).toBe(hasIt);
});

test.each<[ServiceLibrary, Record<string, number>]>([
  ['aiokafka', { enable_idempotence: 1 }],
  ['platformatic', { idempotent: 1 }],
  ['sarama', { 'Producer.Idempotent': 1, 'Net.MaxOpenRequests': 1 }],
])('%s gets idempotence only if it has acks=all', (library, safeguards) => {
  expect(listValues(adviseService(library, {}))).toMatchObject(safeguards);
  const withWeakAcks = adviseService(library, { acks: 1 });
  expect(listValues(withWeakAcks)).not.toMatchObject(safeguards);
  expect(print(withWeakAcks)).toContain('Idempotence prevents this, but needs acks=all.');
});

test.each([
  ['2.8.2', 10_000, 'needs acks=all'],
  ['3.0.0', 45_000, 'enable.idempotence=true'],
])('the Java client %s has the defaults of its version', (version, sessionMs, text) => {
  const serviceClients = [{ clientId: 'billing', software: 'apache-kafka-java', version }];
  const advice = adviseService('java', undefined, { serviceClients });
  expect(listAdvisedSettings(advice.situation)).toContainEqual(
    expect.objectContaining({ name: 'session.timeout.ms', current: sessionMs }),
  );
  expect(print(advice)).toContain(text);
});

test.each([
  ['1.22.0', false],
  ['1.23.0', true],
])('platformatic %s has requestTimeout: %s', (version, hasIt) => {
  const { situation } = adviseService('platformatic', { software: 'platformatic-kafka', version });
  expect(listAdvisedSettings(situation).some(({ name }) => name === 'requestTimeout')).toBe(hasIt);
});

test('a change of WriteBackoffMax names the first version of kafka-go that has it', () => {
  const settings = { producer: { 'retry.backoff.max.ms': '3000' } };
  const team: Team = { mode: 'kraft', pauseMs: 2_000, clients: [], settings, hasService: true };
  expect(print(advise({ ...team, serviceClient: 'kafka-go' }, 1_000)[0]!)).toMatch(
    /work in 0\.4\.36 and later.*WriteBackoffMax=/,
  );
});

test('Kafka Streams before 4.2 is not told to leave its group without a static id', () =>
  expect(spellInLibrary(['leave-group'], 'streams').join()).toMatch(
    /Since 4\.2, .* only with a group\.instance\.id/,
  ));

test.each(['close-on-shutdown', 'commit-on-revoke'] as const)(
  'the remedy %s closes franz-go in a way that blocked rebalances cannot hang',
  (remedy) => expect(spellInLibrary([remedy], 'franz-go').join()).toContain('CloseAllowingRebalance()'),
);
