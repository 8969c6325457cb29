/** Kafka's own Java tools confirm the outage, the error and the latency that the suite `core` reports. */
import { expect, test } from 'vitest';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { resolutionMs, startIndependentProducer, startLatencyMeter } from './independent-producer.ts';
import { moments } from './moments.ts';
import { resultsFolder, start } from './program.ts';

async function runBeside<Output>(args: string[], startClient: () => Promise<{ end(): Promise<Output> }>) {
  const out = resultsFolder();
  const program = start(['run', ...args, '--no-retry', '--out', out]);
  await program.says(moments.warmUp);
  const client = await startClient();
  // Replicas cannot be compared while somebody writes.
  await program.says(moments.recovery);
  const output = await client.end();
  const { status, stdout, stderr } = await program.ended;
  expect(status, stderr + stdout).toBe(0);
  return { output, run: readResults(out).results[0]!.run! };
}

test('in KRaft, a Java producer has the same outage and the same error', async () => {
  let exceptions: string[] = [];
  const { output, run } = await runBeside(['not-enough-replicas', '--mode', 'kraft'], async () => {
    // The probe's timeout. With Java's 30 s, a write that is in flight when the ISR shrinks can wait for the
    // whole outage, and hold back all later writes, so that none is rejected.
    const producer = await startIndependentProducer('request.timeout.ms=2000');
    ({ exceptions } = producer);
    return producer;
  });
  const gapMs = Math.max(...output.slice(1).map((atMs, i) => atMs - output[i]!));
  const outagesMs = run.produce.partitions.map(({ longestMs }) => longestMs!);
  const refused = exceptions.filter((name) => name === 'NotEnoughReplicasException').length;
  console.log(`Java had a gap of ${gapMs} ms, the probe ${outagesMs.join(', ')} ms`);
  console.log(`${refused} of ${exceptions.length} Java errors were NotEnoughReplicas`, run.errors);
  expect(gapMs).toBeGreaterThan(Math.min(...outagesMs) - resolutionMs);
  expect(gapMs).toBeLessThan(Math.max(...outagesMs) + resolutionMs);
  expect(refused).toBeGreaterThan(0.8 * exceptions.length);
  expect(run.errors.NOT_ENOUGH_REPLICAS).toBe(Math.max(...Object.values(run.errors)));
});

test('with ZooKeeper, a Java producer has the same latency', async () => {
  const { output, run } = await runBeside(['add-latency', '--mode', 'zk'], startLatencyMeter);
  const { injectedAtMs, healedAtMs } = run.faults[0]!;
  const [fromMs, toMs] = [injectedAtMs, healedAtMs!].map((ms) => Date.parse(run.startedAt) + ms);
  const during = output.filter((period) => period.fromMs > fromMs! && period.toMs < toMs!);
  const { before, during: ofProbe } = run.latencyMs;
  console.log(`Java ${during.map(({ latencyMs }) => latencyMs).join(', ')} ms during the fault`);
  console.log(`the probe ${ofProbe.p50} ms during the fault, and ${before.p50} ms before`);
  expect(during).not.toEqual([]);
  // Java reports an average, which single slow writes raise.
  const javaMs = Math.min(...during.map(({ latencyMs }) => latencyMs));
  expect(Math.abs(javaMs - ofProbe.p50!)).toBeLessThan(0.25 * ofProbe.p50!);
  expect(ofProbe.p50).toBeGreaterThan(before.p50!);
});
