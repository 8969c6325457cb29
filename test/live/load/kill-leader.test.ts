/** The numbers of a run under load, against witnesses that kafka-chaos does not control. */
import { expect, onTestFinished, test } from 'vitest';
import { executeIn } from '../../../src/drivers/docker/execute.ts';
import { describeLoadStart } from '../../../src/features/load/run/load.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { docker } from '../engine.ts';
import { bootstrapServers } from '../independent-producer.ts';
import { measureOutage } from '../kubernetes/measure-outage.ts';
import { moments } from '../moments.ts';
import { execute, resultsFolder, start } from '../program.ts';

/** The size of the load's log segments on each broker, from the file system. */
async function measureLogs(): Promise<number[]> {
  const containers = await docker.listContainers();
  const brokers = containers.filter(({ Names }) => /-broker-\d$/.test(Names[0]!));
  const script = 'du --bytes --total /var/lib/kafka/data/kafka-chaos-load-*/*.log | tail -1';
  const outputs = await Promise.all(
    brokers.map(({ Id }) => executeIn(docker.getContainer(Id), ['sh', '-c', script])),
  );
  return outputs.map(({ stdout }) => Number.parseInt(stdout, 10));
}

test('at 10 MB/s, the outage is that of an independent client, and the logs grow by what was reported', async () => {
  const out = resultsFolder();
  const program = start([
    'run',
    'kill-leader',
    '--mode',
    'kraft',
    '--load',
    '10MB/s',
    // A follower that asks a new leader too early pauses for this long, which hits each partition by chance.
    ...['--set', 'broker:replica.fetch.backoff.ms=100'],
    '--keep',
    '--out',
    out,
  ]);
  onTestFinished(async () => void (await execute(['down'])));
  await program.says(describeLoadStart(10e6));
  // The gaps of Kafka's Java producer include its own backoff, which grows to a second. This client retries
  // at once.
  const { result, truth } = await measureOutage(
    { bootstrapServers: await bootstrapServers() },
    async (startCounting) => {
      await program.says(moments.probing);
      startCounting();
      const first = { sizes: await measureLogs(), atMs: performance.now() };
      await program.says(moments.finalRead);
      const last = { sizes: await measureLogs(), atMs: performance.now() };
      return { first, last, ...(await program.ended) };
    },
  );
  const { first, last, status, stdout, stderr } = result;
  console.log(stdout);
  const run = readResults(out).results.at(-1)!.run!;
  // A machine that cannot hold the load makes the run inconclusive, but its numbers must be right all the
  // same.
  expect(status, stderr).toBeOneOf([0, 2]);

  const { gapMs } = truth;
  const outageMs = run.produce.longestMs!;
  console.log(`outage: kafka-chaos ${outageMs} ms, the independent client ${gapMs} ms`);
  expect.soft(Math.abs(outageMs - gapMs)).toBeLessThanOrEqual(Math.max(300, gapMs * 0.05));

  const phases = [run.load!.before!, run.load!.during!, run.load!.after!];
  const reported =
    phases.reduce((sum, each) => sum + each.bytesPerSecond * each.forMs, 0) /
    phases.reduce((sum, each) => sum + each.forMs, 0);
  const grown = last.sizes.map((size, broker) =>
    Math.round(((size - first.sizes[broker]!) * 1_000) / (last.atMs - first.atMs)),
  );
  console.log(
    `rate: kafka-chaos ${Math.round(reported)} B/s, the logs of the brokers ${grown.join(', ')} B/s`,
  );
  expect(grown).toHaveLength(3);
  for (const rate of grown) expect(Math.abs(reported / rate - 1)).toBeLessThan(0.05);
});
