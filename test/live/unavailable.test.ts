/**
 * What "unavailable" means: an independent client that gives up after 2 s, and asks again, feels the same
 * outage.
 */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readResults } from '../../src/judge/storage/read-results.ts';
import { startImpatientClient } from './impatient-client.ts';
import { bootstrapServers } from './independent-producer.ts';
import { moments } from './moments.ts';
import { resultsFolder, start } from './program.ts';

const experiment = join(import.meta.dirname, 'fixtures/quick-freeze.ts');

test('a frozen leader is unavailable for as long as for an independent client', async () => {
  const setting = 'controller:broker.session.timeout.ms=6000';
  const out = resultsFolder();
  const program = start([
    ...['run', experiment, '--mode', 'kraft', '--kafka', '3.9.2', '--set', setting, '--out', out],
  ]);
  await program.says(moments.warmUp);
  const client = startImpatientClient(await bootstrapServers(), { everyMs: 100, giveUpAfterMs: 2_000 });
  // Replicas cannot be compared while somebody writes.
  await program.says(moments.recovery);
  const felt = (await client.end()).toSorted((a, b) => a - b);
  const { status, stdout, stderr } = await program.ended;
  expect(status, stderr + stdout).toBe(0);

  const { partitions } = readResults(out).results[0]!.run!.produce;
  const measured = partitions.map((each) => each.longestMs!).toSorted((a, b) => a - b);
  console.log(`the client ${felt.map(Math.round).join(', ')} ms, the probe ${measured.join(', ')} ms`);
  expect(felt).toHaveLength(3);
  felt.forEach((ms, i) => {
    expect(ms).toBeGreaterThan(2_000);
    expect(Math.abs(measured[i]! - ms)).toBeLessThan(Math.max(300, 0.05 * ms));
  });
});
