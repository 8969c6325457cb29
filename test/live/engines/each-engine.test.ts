import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import killLeader from '../../../experiments/core/kill-leader.ts';
import { moments } from '../moments.ts';
import { testIf } from '../test-if.ts';
import { startDocker, startPodman, startRootlessDocker } from './stand-ins/engines.ts';
import { startIndependentClient } from './stand-ins/independent-client.ts';
import { expectExit, listResources, useEngine } from './stand-ins/situation.ts';

describe.each([
  { name: 'a mounted socket', start: startDocker, way: 'withMountedSocket' },
  { name: 'Podman', start: startPodman, way: 'onSameMachine', impossible: 'starved-leader' },
  { name: 'rootless Docker', start: startRootlessDocker, way: 'onSameMachine', impossible: 'pause-leader' },
] as const)('$name', ({ name, start, way, ...others }) => {
  const { getEngine, [way]: logIn } = useEngine(start);

  test('doctor reaches a container, and compares the clocks', async () => {
    const { stdout } = await logIn().start('doctor').ended;
    expect(stdout).toMatch(/^ok +container /m);
    expect(/^ok +container .*relay/m.test(stdout)).toBe(way !== 'onSameMachine');
    // An offset would have a number.
    expect(stdout).toMatch(/^ok +clock [^\d\n]+$/m);
    if ('impossible' in others) expect(stdout).toContain(others.impossible);
    else expect(stdout).not.toMatch(/starved-leader|pause-leader/);
  });

  test('kill-leader reports the outage of an independent client', async () => {
    const user = logIn();
    const shared = { name: 'the independent client writes too', measure: 'safety.foreign', atLeast: 1 };
    const experiment = { ...killLeader, expectations: [...killLeader.expectations, shared] };
    writeFileSync(join(user.home, 'kill-leader.mjs'), `export default ${JSON.stringify(experiment)}`);
    const running = user.start('run ./kill-leader.mjs --client java --mode kraft --no-retry --out results');
    await running.says(moments.warmUp);
    const stopClient = await startIndependentClient(getEngine());
    const ports = (await getEngine().docker.listContainers()).flatMap(({ Ports }) => Ports ?? []);
    await running.says(moments.recovery);
    const independentMs = await stopClient();
    await expectExit(running);
    const reportedMs = user.readResult().run!.produce.longestMs!;
    console.log(
      `${name}: kafka-chaos ${reportedMs} ms, the independent client ${Math.round(independentMs)} ms`,
    );
    expect(independentMs).toBeGreaterThan(6_500);
    expect(Math.abs(reportedMs - independentMs)).toBeLessThanOrEqual(Math.max(300, 0.05 * independentMs));
    expect(new Set(ports.filter(({ PublicPort }) => PublicPort).map(({ IP }) => IP))).toEqual(
      new Set(['127.0.0.1']),
    );
  });

  test('nothing is left after kill -9', async () => {
    const running = logIn().start('run kill-leader --mode kraft-combined');
    await running.says(moments.warmUp);
    running.process.kill('SIGKILL');
    await running.ended;
    await expect.poll(() => listResources(getEngine()), { timeout: 60_000 }).toEqual([]);
  });

  testIf(name === 'Podman')('heals the faults for which its API differs from that of Docker', async () => {
    const user = logIn();
    await expectExit(user.start('up --mode kraft --controllers 1'));
    for (const fault of ['stop', 'dns', 'wipe']) {
      await expectExit(user.start(`inject ${fault} broker-1`));
      await expectExit(user.start('heal'));
    }
    await expectExit(user.start('down'));
  });

  if ('impossible' in others) {
    test(`${others.impossible} is refused with the reason`, async () => {
      const output = await expectExit(logIn().start(`run ${others.impossible} --mode kraft`), 64);
      expect(output).toContain(name === 'Podman' ? 'Podman' : 'cgroups');
    });
  }
});
