import { expect, test } from 'vitest';
import { shiftClock } from '../shift-clock.ts';
import { install, startDocker } from './stand-ins/engines.ts';
import { expectExit, useEngine } from './stand-ins/situation.ts';

// Installed, because the user cannot read root's cache.
await install({ faketime: 'faketime' });
const { overTls } = useEngine(startDocker);

test.each([
  ['+0s', undefined],
  ['+3s', '3.0 s behind'],
  ['-3s', '3.0 s ahead of'],
  ['+1h', '3600.0 s behind'],
])('with a clock at %s, the steps of the recovery keep their order', async (shift, offset) => {
  const user = overTls(await shiftClock(shift));
  const output = await expectExit(user.start('run kill-leader --client java --mode kraft --out results'));
  expect(/the engine's clock is (.*?) this machine/.exec(output)?.[1]).toBe(offset);
  const { recovery, faults, clients, produce } = user.readResult().run!;
  const { detectedMs, electedMs, firstAckMs } = recovery!;
  const [ofProbe, ofJava] = [produce, clients.java!.produce].map(
    ({ partitions }) => partitions[0]!.windows.toSorted((a, b) => b.atMostMs - a.atMostMs)[0]!,
  );
  const javaMs = Math.round(ofJava!.fromMs + ofJava!.atMostMs - faults[0]!.injectedAtMs);
  const startsApartMs = Math.round(Math.abs(ofJava!.fromMs - ofProbe!.fromMs));
  console.log(shift, { detectedMs, electedMs, firstAckMs, javaMs, startsApartMs });
  // In the reference runs, the election follows within 0.6 s. Writes follow within 1.8 s, because a follower
  // that asks the new leader too early backs off for a second.
  for (const [atMs, withinMs] of [
    [electedMs, 800],
    [firstAckMs, 2_000],
  ]) {
    expect(atMs).toBeGreaterThanOrEqual(detectedMs!);
    expect(atMs).toBeLessThan(detectedMs! + withinMs!);
  }
  // The Java client has the engine's clock. Its outage starts with that of the probe, but it can end later,
  // because the client backs off and then sends its backlog.
  expect(startsApartMs).toBeLessThan(500);
  expect(javaMs).toBeGreaterThanOrEqual(detectedMs!);
});

test('doctor objects to a clock that is two hours off', async () => {
  expect(await expectExit(overTls(await shiftClock('+2h')).start('doctor'), 2)).toContain(
    'FIX clock 7200.0 s behind',
  );
});
