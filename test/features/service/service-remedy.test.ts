/** The remedy for a service in each library, when Kafka has recovered after 9 s. */
import { describe, expect, test } from 'vitest';
import { adviseRun } from '../../../src/judge/diagnosis/advise-run.ts';
import { isOfCluster } from '../../../src/judge/diagnosis/changes.ts';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { advise } from '../../../src/judge/timeouts/advise.ts';
import { serviceLibraries } from '../../../src/model/cluster/libraries/index.ts';
import type { ServiceClient } from '../../../src/model/cluster/libraries/service-client.ts';
import { listSettingLines } from '../../../src/reports/objectives/setting-lines.ts';
import { readFolder } from '../../findings/stored-runs.ts';
import { diagnoseRuns, dropRecords, judge } from '../../judge/diagnosis/diagnose-runs.ts';

const { service, workload } = readFolder('essentials').find(
  ({ experiment }) => experiment === 'broker-hangs',
)!.run!;

function stall(experiment: string, seen: Partial<ServiceClient>, maxOutageMs = 30_000): Run {
  const causes = experiment === 'service-crashes' ? [{ kind: 'long-session' } as const] : [];
  const clients = [{ clientId: 'billing', groupProtocol: 'classic', acks: -1, ...seen } as const];
  return judge(
    9_000,
    {
      experiment,
      mode: 'kraft-combined',
      workload: { ...workload, applications: [], clientSettings: undefined },
      setup: { topics: [], settings: {} },
      service: { ...service!, silenceMs: 94_000, slowestMs: 94_000, causes, clients },
    },
    { maxOutageMs, traits: { pauseMs: 2_000, hasService: true, hasSafeMinIsr: true } },
  );
}

const listValues = (run: Run): Record<string, string> =>
  Object.fromEntries(diagnoseRuns(run).changes.map(({ name, value }) => [name, value]));

describe.each([...serviceLibraries, 'brod'])('%s', (software) => {
  test.each(['broker-hangs', 'service-crashes'])(
    'meets its limit in %s, if possible with its own settings',
    (name) => {
      const seen = { software, version: '3.0', sessionMs: 30_000, isIdempotent: software !== 'kafka-go' };
      const { changes, causes } = diagnoseRuns(stall(name, seen));
      expect(changes).not.toEqual([]);
      const isHang = name === 'broker-hangs';
      // aiokafka can wait for a silent broker four times, and each wait has to outlast the failover.
      // The producers of kafka-go and kafkajs keep their request timeouts, because they lack idempotence.
      expect(changes.some(isOfCluster)).toBe(isHang && ['aiokafka', 'kafka-go'].includes(software));
      const kinds = causes.flatMap(({ remarks }) => remarks.map(({ kind }) => kind));
      const sideNotes = ['first-broker', 'unknown-library', 'change-together'];
      const ofHang: Record<string, string[]> = {
        aiokafka: ['unreachable'],
        kafkajs: ['withheld'],
      };
      expect([...new Set(kinds)].filter((kind) => !sideNotes.includes(kind))).toEqual(
        (isHang && ofHang[software]) || [],
      );
    },
  );
});

const reader = {
  clientId: 'app@host (github.com/segmentio/kafka-go)',
  sessionMs: 30_000,
  fetchWaitMs: 8_999,
};

test.each(['service-crashes', 'coordinator-crashes'])(
  'in %s, a reader needs only a shorter session',
  (name) => {
    expect(listValues(stall(name, { ...reader, acks: undefined }))).toEqual({
      'ReaderConfig.SessionTimeout': '12*time.Second',
    });
  },
);

test('a crash and a silent broker do not have the same fix', () => {
  const { causes } = diagnoseRuns(stall('broker-hangs', reader), stall('service-crashes', reader));
  expect(causes.map(({ includes }) => includes)).toEqual([[], []]);
});

test('brokers change only for a limit that needs it, and without a warning about a safe min ISR', () => {
  const { changes } = diagnoseRuns(stall('coordinator-crashes', reader, 20_000));
  expect(changes.find(({ name }) => name === 'broker.session.timeout.ms')).not.toHaveProperty('isRisky');
  expect(changes.some(({ owner }) => owner === 'service')).toBe(true);
});

test.each(['consumer', 'streams'] as const)('a %s group gets its session with its minimum', (protocol) => {
  const seen = { software: 'apache-kafka-java', groupProtocol: protocol, fetchWaitMs: 500 };
  const values = listValues({ ...stall('service-crashes', seen), kafkaVersion: '4.4.0' });
  expect(values).toMatchObject({
    [`group.${protocol}.session.timeout.ms`]: '23000',
    [`group.${protocol}.min.session.timeout.ms`]: '23000',
    // The shorter session must outlast a request to a silent coordinator.
    'request.timeout.ms': expect.any(String),
  });
  expect(values).not.toHaveProperty(['session.timeout.ms']);
});

test('brokers never change alone', () => {
  const seen = { ...reader, acks: undefined, sessionMs: 9_000 };
  const { changes } = diagnoseRuns(stall('service-crashes', seen, 20_000));
  expect(changes).toEqual([]);
});

test('a value that the requests show is not asked for', () => {
  const seen = { software: 'aiokafka', produceTimeoutMs: 17_000, isIdempotent: true };
  expect(diagnoseRuns(stall('broker-hangs', seen, 70_000)).changes).toMatchObject([
    { target: 'consumer', value: '17000' },
  ]);
});

test('a fetch that the service gave up shows its request timeout', () => {
  const { team } = adviseRun(stall('broker-hangs', { software: 'java' }))!;
  const silentRequest = { api: 'Fetch', waitedMs: 60_040, hasGivenUp: true };
  expect(advise({ ...team, silentRequest }, 30_000)[0]!.changes).toContainEqual(
    expect.objectContaining({ role: 'consumer', key: 'request.timeout.ms', current: 60_000 }),
  );
});

test.each([
  ['kafka-python', 'request_timeout_ms', 'session_timeout_ms'],
  ['platformatic', 'requestTimeout', 'sessionTimeout'],
])('the requests of %s 2 outlast its session', (software, request, session) => {
  for (const limitMs of [20_000, 30_000, 45_000, 60_000]) {
    const values = listValues(
      stall('broker-hangs', { software, version: '2.2.7', sessionMs: 25_000 }, limitMs),
    );
    expect(Number(values[request])).toBeGreaterThan(Number(values[session] ?? 25_000));
  }
});

test('an unknown library gets its value in general words', () => {
  const { changes } = diagnoseRuns(stall('service-crashes', { sessionMs: 30_000 }));
  expect(listSettingLines(changes, [], [])).toEqual([
    "For your service's consumers, set the session timeout to 12 s",
  ]);
});

test.each(['3000', '30000'])('dropped records name the delivery timeout, with requests of %s ms', (ms) => {
  const producer = { 'delivery.timeout.ms': '4000', 'request.timeout.ms': ms };
  const { changes } = diagnoseRuns({ ...dropRecords(36), setup: { topics: [], settings: { producer } } });
  expect(changes).toMatchObject([{ owner: 'java', name: 'delivery.timeout.ms', before: '4000' }]);
  expect(Number(changes[0]!.value)).toBeGreaterThan(9_000);
});
