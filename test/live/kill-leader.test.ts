/** The main command, as a person runs it: one run in each mode. `npm test` includes it. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { getRunSchema, type Run } from '../../src/judge/formats/run-json.ts';
import { listResources } from './engine.ts';
import { resolutionMs, startIndependentProducer } from './independent-producer.ts';
import { resultsFolder, start } from './program.ts';

function readRun(folder: string, mode: string): Run {
  const path = join(folder, 'kill-leader', `${mode}-3.9.2-1`, 'run.json');
  return getRunSchema().parse(JSON.parse(readFileSync(path, 'utf8')));
}

test('kill-leader: writes are unavailable for seconds in both modes, and no record is lost', async () => {
  const out = resultsFolder();
  const program = start(['run', 'kill-leader', '--out', out]);
  // In the warm-up, because another JVM that starts disturbs the steady phase.
  await program.says(/kraft 3\.9\.2\n[\s\S]*warming up/);
  const producer = await startIndependentProducer();
  const { status, stdout, stderr } = await program.ended;
  const acknowledged = await producer.end();
  expect(status, stderr + stdout).toBe(0);
  const [zk, kraft] = [readRun(out, 'zk'), readRun(out, 'kraft')];

  for (const run of [zk, kraft]) {
    expect(run.safety).toMatchObject({ lost: 0, phantom: 0, corrupted: 0 });
    // Outside of the outage, a write for each partition and interval. With ZooKeeper, the outage can take
    // half of the run.
    const { partitions, intervalMs } = run.workload;
    const writableMs = run.durationMs - run.produce.longestMs!;
    expect(run.safety.acknowledged).toBeGreaterThan(0.8 * partitions * (writableMs / intervalMs));
    expect(run.faults).toHaveLength(1);
    expect(Object.values(run.faults[0]!.evidence)).toContain(137);
    expect(run.faults[0]!.healedAtMs).toBeGreaterThan(run.faults[0]!.injectedAtMs);
    expect(run.harness.noiseBeforeFault).toEqual([]);
    // Sessions last 9 s (KRaft) and 18 s (ZooKeeper). The last heartbeat was up to 2 s, or a third of the
    // session, before the kill.
    const { longestMs } = run.produce;
    expect(longestMs).toBeGreaterThan(run.mode === 'zk' ? 11_000 : 6_500);
    expect(longestMs).toBeLessThanOrEqual(run.predicted!.atMostMs);
    // With acks=all the other leaders wait for the dead replica, so all partitions are affected.
    expect(
      run.produce.partitions.every((each) => each.windows.some((window) => window.atMostMs > 5_000)),
    ).toBe(true);
    for (const { windows } of run.produce.partitions) {
      for (const window of windows) expect(window.atLeastMs).toBeLessThanOrEqual(window.atMostMs);
    }
  }
  expect(zk.produce.longestMs).toBeGreaterThan(kraft.produce.longestMs!);
  expect(zk.cluster.effectiveConfig['broker-1']!['zookeeper.session.timeout.ms']).toBe('18000');
  expect(kraft.cluster.effectiveConfig['broker-1']!['broker.session.timeout.ms']).toBe('9000');

  expect(acknowledged[0]).toBeLessThan(Date.parse(kraft.startedAt) + kraft.faults[0]!.injectedAtMs);
  // Kafka's own VerifiableProducer sees the same outage as the probe, within its own resolution.
  const gaps = acknowledged.slice(1).map((at, index) => at - acknowledged[index]!);
  const longestGapMs = Math.max(...gaps);
  const measured = kraft.produce.partitions.map((each) => each.longestMs!);
  console.log(`VerifiableProducer: a gap of ${longestGapMs} ms, the probe: ${measured.join(', ')} ms`);
  expect(acknowledged.length).toBeGreaterThan(500);
  expect(longestGapMs).toBeGreaterThan(Math.min(...measured) - resolutionMs);
  expect(longestGapMs).toBeLessThan(Math.max(...measured) + resolutionMs);

  const folder = join(out, 'kill-leader', 'zk-3.9.2-1');
  expect(existsSync(join(folder, 'history.ndjson.gz'))).toBe(true);
  for (const { name } of zk.cluster.nodes)
    expect(existsSync(join(folder, 'nodes', `${name}.log`))).toBe(true);
  expect(readFileSync(join(folder, 'nodes', 'broker-1.log'), 'utf8')).toMatch(/state\.change\.logger/);
  expect(stdout).toMatch(/ZooKeeper 3\.9\.2 +KRaft 3\.9\.2/);
  expect(await listResources()).toEqual([]);
});
