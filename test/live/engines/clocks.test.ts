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
  const { recovery, faults, clients } = user.readResult().run!;
  const { detectedMs, electedMs, firstAckMs } = recovery!;
  const windows = clients.java!.produce.partitions.flatMap((each) => each.windows);
  const longest = windows.toSorted((a, b) => b.atMostMs - a.atMostMs)[0]!;
  const javaMs = Math.round(longest.fromMs + longest.atMostMs - faults[0]!.injectedAtMs);
  console.log(shift, { detectedMs, electedMs, firstAckMs, javaMs });
  // In the reference runs, the election follows within 0.6 s. Writes follow within 1.8 s, because a follower
  // that asks the new leader too early backs off for a second.
  for (const [atMs, withinMs] of [
    [electedMs, 800],
    [firstAckMs, 2_000],
  ]) {
    expect(atMs).toBeGreaterThanOrEqual(detectedMs!);
    expect(atMs).toBeLessThan(detectedMs! + withinMs!);
  }
  // The Java client has the engine's clock, and adds a backoff of its own, of up to a second.
  expect(javaMs).toBeGreaterThanOrEqual(detectedMs!);
  expect(javaMs).toBeLessThan(firstAckMs! + 1_200);
});

test('doctor objects to a clock that is two hours off', async () => {
  expect(await expectExit(overTls(await shiftClock('+2h')).start('doctor'), 2)).toContain(
    'FIX clock 7200.0 s behind',
  );
});
