import { expect, test } from 'vitest';
import { explainMissing, findActiveTimes, readAlerts } from '../../../src/features/alerts/run/read-alerts.ts';

const clock = { at: (systemMs: number) => (systemMs - 1_000_000) * 1e6 };
const series = (alertstate: string, ...seconds: number[]) => ({
  metric: { alertname: 'BrokerDown', alertstate, instance: 'broker-1' },
  values: seconds.map((second): [number, string] => [1_000 + second, '1']),
});

test('an alert is active from its first sample to its last, and ends with a gap', () => {
  const samples = [series('pending', 5, 6, 7), series('firing', 8, 9), series('pending', 20, 21)];
  expect(findActiveTimes(samples, clock)).toEqual([
    { fromNs: 5e9, toNs: 9e9, firingNs: 8e9 },
    { fromNs: 20e9, toNs: 21e9, firingNs: null },
  ]);
});

test('the alerts of two brokers are active on their own', () => {
  const other = { ...series('pending', 7, 8), metric: { alertstate: 'pending', instance: 'broker-2' } };
  expect(findActiveTimes([series('pending', 5, 6, 7), other], clock)).toEqual([
    { fromNs: 5e9, toNs: 7e9, firingNs: null },
    { fromNs: 7e9, toNs: 8e9, firingNs: null },
  ]);
});

test('a missing metric is explained by a similar one', () => {
  const names = ['kafka_server_replicamanager_underreplicatedpartitions', 'up'];
  expect(explainMissing('kafka_server_replicamanager_underreplicated > 0', names)).toBe(
    'there is no metric kafka_server_replicamanager_underreplicated; did you mean kafka_server_replicamanager_underreplicatedpartitions?',
  );
  expect(explainMissing('up{job="x"}', names)).toBe('no series matches up{job="x"}');
});

test('alerts of one name are distinguished by their labels, and a recording rule explains missing data', async () => {
  const rule = (name: string, query: string, labels = {}, type = 'alerting') => {
    return { type, name, query, duration: 5, labels };
  };
  const rules = [
    rule('Down', 'up == 0', { severity: 'warning' }),
    rule('Down', 'up == 0', { severity: 'critical' }),
    rule('Shrunk', 'kafka:isr:sum < 3 or absent_metric > 0'),
    rule('kafka:isr:sum', 'sum(kafka_isr_typo)', {}, 'recording'),
    rule('Flaps', 'changes(up[1m]) > 0'),
  ];
  const answer = (resource: string, selector = '') => {
    if (resource === 'rules') return { groups: [{ rules }] };
    return resource === 'series' ? (selector === 'up' ? [{}] : []) : ['up'];
  };
  const firing = { alertname: 'Down', alertstate: 'firing', severity: 'critical' };
  const events = await readAlerts(
    {
      request: async (resource: string, parameters?: Record<string, string>) =>
        answer(resource, parameters?.['match[]']),
      query: async () => [{ metric: firing, values: [[1_005, '1']] }],
    } as never,
    { ...clock, startedAt: new Date(1_000_000) } as never,
  );
  expect(events.map(({ alert, severity, active }) => [alert, severity, active.length])).toEqual([
    ['Down', 'warning', 0],
    ['Down', 'critical', 1],
    ['Shrunk', undefined, 0],
    ['Flaps', undefined, 0],
  ]);
  expect(events.map(({ windowMs }) => windowMs)).toEqual([undefined, undefined, undefined, 60_000]);
  expect(events[2]!.missing).toEqual([
    'there is no metric kafka_isr_typo',
    'there is no metric absent_metric',
  ]);
});

test('a metric that only shares its beginning and its end is not suggested', () => {
  const missing = 'kafka_server_sessionexpirelistener_zookeeperexpires_total';
  expect(explainMissing(missing, ['kafka_server_delayedproducemetrics_expires_total'])).toBe(
    `there is no metric ${missing}`,
  );
});
