import './staged-run.ts';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test, vi } from 'vitest';
import { startService } from '../../src/features/service/run/service.ts';
import { rawProducer } from '../../src/kafka/requests/raw-producer.ts';
import { startWriter } from '../../src/runner/participants/application.ts';
import { everybody, fail, stageRun } from './staged-run.ts';
import '../with-extensions.ts';

const { applications, serviceHealth, service } = everybody;

describe('clients', () => {
  test('by default, only the probe and one consumer group run', async () => {
    const stage = stageRun();
    await stage.run();
    expect(stage.trace.filter((line) => line.startsWith('start '))).toEqual(
      ['cluster', 'observers', 'consumer', 'probe', 'reader'].map((name) => `start ${name}`),
    );
  });

  test('without a consumer, nobody waits for a group coordinator', async () => {
    const stage = stageRun({ workload: { consumer: false } });
    await stage.run();
    expect(stage.trace).not.toContain('start consumer');
    expect(stage.trace).not.toContain('find the coordinator');
  });

  test('those that wait for a group start together, and the others one after the other', async () => {
    const stage = stageRun({ workload: everybody });
    stage.addAbilities();
    await stage.run();
    const expected = {
      ...{ Prometheus: 100, consumer: 100, probe: 100, reader: 100 },
      ...{ 'platformatic-0': 200, 'platformatic group': 200, 'zone-a': 300, 'zone-a-reader': 400 },
      ...{ transactions: 500, 'admin probe': 600, 'new clients': 600, app: 600 },
    };
    const startedMs = Object.keys(expected).map((name) => [
      name,
      stage.between('start service', `start ${name}`),
    ]);
    expect(Object.fromEntries(startedMs)).toEqual(expected);
  });

  test('do not wait for Prometheus or for the move of a leader, but the warm-up does', async () => {
    for (const line of ['start Prometheus', 'move the leader']) {
      const stage = stageRun({ workload: { serviceHealth } });
      stage.addAbilities();
      stage.at(line, () => sleep(9_000));
      await stage.run();
      expect(stage.between(line, 'start app')).toBeLessThan(1_000);
      expect(stage.between(line, 'look for other clusters')).toBeGreaterThanOrEqual(9_000);
    }
  });

  test('get the settings of the workload and the access of their zone', async () => {
    const stage = stageRun({
      workload: { acks: '1', applications: [{ client: 'platformatic', zone: 'a', acks: '0' }] },
    });
    stage.addAbilities();
    await stage.run();
    const inZone = { bootstrapServers: ['zone-a:1'] };
    expect(vi.mocked(rawProducer).mock.calls).toMatchObject([
      [{ acks: 1, partitions: [0, 1, 2], access: { bootstrapServers: ['broker:1'] } }],
      [{ acks: 1, partitions: [0, 1, 2], access: inZone }],
    ]);
    expect(vi.mocked(startWriter).mock.lastCall![1]).toMatchObject({
      ...{ acks: 0, intervalMs: 100, partitions: [0, 1, 2], access: inZone },
      settings: { consumer: { 'client.rack': 'a' } },
    });
  });

  test.each([
    [{ applications: [{ client: 'platformatic', zone: 'b' }] }, 'the cluster has no such zone'],
    [{ transactions: { version: 2 as const } }, 'needs Kafka 4.0 or newer'],
  ])('%j is refused', async (workload, message) => {
    const stage = stageRun({ workload });
    await expect(stage.run()).rejects.toThrow(message);
    expect(stage.running).toEqual([]);
  });

  test.each(['platformatic-0', 'app'])('the run waits until %s is served again', async (name) => {
    const stage = stageRun({ workload: { applications, serviceHealth }, recoveryMs: 3_000 });
    stage.at('phase: fault', () => stage.state.silent.add(name));
    stage.at('phase: recovery', () => setTimeout(() => stage.state.silent.clear(), 8_000));
    await stage.run();
    expect(stage.between('phase: recovery', 'phase: catch-up')).toBeGreaterThanOrEqual(8_000);
    expect(stage.between('phase: recovery', 'phase: catch-up')).toBeLessThan(9_000);
    expect(stage.events.filter(({ kind }) => kind === 'trouble')).toEqual([]);
  });

  test.each([
    ['is trouble if the cluster has recovered', false, 'your service is still unavailable'],
    ['is not blamed if the cluster has not', true, 'the cluster did not recover'],
  ])('an application that stays unavailable %s', async (_, isBroken, trouble) => {
    const stage = stageRun({ workload: { serviceHealth, intervalMs: 1_000 }, recoveryMs: 3_000 });
    stage.at('phase: fault', () => stage.state.silent.add('app'));
    if (isBroken) stage.at('fault-healed', () => stage.world.end('broker-3', 1));
    await stage.run();
    expect(stage.between('phase: recovery', 'phase: catch-up')).toBe(63_000);
    expect(stage.trace.filter((line) => line.startsWith('trouble'))).toEqual([
      expect.stringContaining(trouble),
    ]);
  });

  test('a healthy application that never uses the test cluster is trouble', async () => {
    const stage = stageRun({ workload: { serviceHealth } });
    stage.cluster.wire = { take: async () => ({ nowNs: 0, events: [] }) };
    await stage.run();
    expect(stage.trace.filter((line) => line.startsWith('trouble'))).toEqual([
      expect.stringContaining('your service sent no request to the test cluster'),
    ]);
  });
});

describe('a service', () => {
  test('gets topics like that of the run, and is available to the steps', async () => {
    const stage = stageRun({ workload: { service }, method: [{ do: 'await-output', atMostMs: 1_000 }] });
    await stage.run();
    expect(vi.mocked(startService).mock.lastCall).toMatchObject([
      { shape: { partitions: 3, replicationFactor: 3 } },
      { input: ['in'], output: 'out' },
    ]);
    expect(stage.trace).toContain('wait for output');
  });

  test('is prepared before anything boots', async () => {
    const stage = stageRun({ workload: { service } });
    stage.plan.experiment.workload.service!.record = `${stage.plan.folder}/missing.mjs`;
    await expect(stage.run()).rejects.toThrow('missing.mjs');
    expect(stage.trace).toEqual([]);
  });

  test('that cannot be checked is trouble, and the records are still read', async () => {
    const stage = stageRun({ workload: { service } });
    stage.at('finish the service', fail);
    await stage.run();
    expect(stage.trace).toContain('trouble: the service could not be checked: broken on purpose');
    expect(stage.trace).toContain('read the replicas');
  });
});

test('a Prometheus that does not respond is only noted', async () => {
  const stage = stageRun();
  stage.addAbilities();
  stage.at('read the alerts', fail);
  await stage.run();
  expect(stage.trace).toContainEqual(expect.stringMatching(/^note: the alerts could not be checked/));
  expect(stage.trace).toContain('read the replicas');
});
