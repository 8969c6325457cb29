/** An upgrade to Kafka 4 with a client and with broker settings that are too old for it. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import { findFinalOutage } from '../../../src/judge/verdicts/checks/stopped-clients.ts';
import { execute, resultsFolder } from '../program.ts';
import { writeBrokerConfig } from './broker-config.ts';
import { readChecklist } from './checklist.ts';

test('rehearses without the removed settings, and names the client that Kafka 4 locks out', async () => {
  const out = resultsFolder();
  const file = writeBrokerConfig([
    'process.roles=broker,controller',
    'log.message.timestamp.difference.max.ms=7200000',
    'offsets.commit.required.acks=-1',
  ]);
  const { status, stdout, stderr } = await execute([
    ...['upgrade', '--from', '3.9.2', '--to', '4.4.0', '--broker-config', file],
    ...['--client', join(import.meta.dirname, 'outdated.ts'), '--no-retry', '--out', out],
  ]);
  expect(status, stderr + stdout).toBe(1);

  const run = readResults(out).results.at(-1)!.run!;
  const { upgrade, clients, groups, harness } = run;
  expect(upgrade).toMatchObject({ mode: 'kraft-combined' });
  expect(upgrade!.configuration!.preflight!.diff).toEqual(
    expect.arrayContaining([
      '-offsets.commit.required.acks=-1',
      '+log.message.timestamp.before.max.ms=7200000',
      '+log.message.timestamp.after.max.ms=7200000',
    ]),
  );
  expect(readChecklist(run)).toMatchObject({ 'clients-work': false, steps: true, versions: true });
  for (const availability of [clients.outdated!.produce!, groups.outdated!]) {
    expect(availability.ok).toBeGreaterThan(0);
    expect(findFinalOutage(availability)).toBeDefined();
  }
  const refused = harness.notes.flatMap(({ refusedRequest }) => refusedRequest ?? []);
  expect(refused.toSorted()).toEqual(['Fetch v3', 'Produce v2']);
});
