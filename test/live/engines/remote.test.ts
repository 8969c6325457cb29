/** An engine on another machine, as with docker:dind. */

import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { describeOffset } from '../../../src/model/cluster/clock-offset.ts';
import { moments } from '../moments.ts';
import { shiftClock } from '../shift-clock.ts';
import { install, remoteHost, startDocker } from './stand-ins/engines.ts';
import { expectExit, listResources, useEngine } from './stand-ins/situation.ts';
import { logIn } from './stand-ins/user.ts';

// Installed, because the user cannot read root's cache.
await install({ faketime: 'faketime' });
const { getEngine, getUserMachine, overTls } = useEngine(startDocker);

test('doctor uses a Docker context with its certificates', async () => {
  const user = logIn(getUserMachine(), { DOCKER_CONTEXT: 'far' });
  const id = createHash('sha256').update('far').digest('hex');
  const contexts = join(user.home, '.docker/contexts');
  cpSync(join(getEngine().folder, 'client'), join(contexts, 'tls', id, 'docker'), { recursive: true });
  mkdirSync(join(contexts, 'meta', id), { recursive: true });
  writeFileSync(
    join(contexts, 'meta', id, 'meta.json'),
    JSON.stringify({ Endpoints: { docker: { Host: remoteHost } } }),
  );
  expect((await user.start('doctor').ended).stdout).toMatch(
    /^ok +engine .*"far".*^ok +container [^\n]*relay/ms,
  );
});

test('with a clock that is an hour off, the steps of the recovery keep their order', async () => {
  const user = overTls(await shiftClock('+1h'));
  const output = await expectExit(user.start('run kill-leader --client java --mode kraft --out results'));
  expect(output).toContain(describeOffset(-3_600_000));
  const { recovery, faults, clients, produce } = user.readResult().run!;
  const { detectedMs, electedMs, firstAckMs } = recovery!;
  const [ofProbe, ofJava] = [produce, clients.java!.produce].map(
    ({ partitions }) => partitions[0]!.windows.toSorted((a, b) => b.atMostMs - a.atMostMs)[0]!,
  );
  const javaMs = Math.round(ofJava!.fromMs + ofJava!.atMostMs - faults[0]!.injectedAtMs);
  const startsApartMs = Math.round(Math.abs(ofJava!.fromMs - ofProbe!.fromMs));
  console.log({ detectedMs, electedMs, firstAckMs, javaMs, startsApartMs });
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
  const output = await expectExit(overTls(await shiftClock('+2h')).start('doctor'), 2);
  expect(output).toContain(`FIX clock ${describeOffset(-7_200_000)}`);
});

test.each(['kill-leader --built-in-service kafkajs-loop', 'clients-cut-off --security SSL'])(
  '%s passes',
  async (line) => {
    await expectExit(overTls().start(`run ${line} --mode kraft`));
  },
);

test('nothing is left after Ctrl-C', async () => {
  const running = overTls().start('run kill-leader --mode kraft-combined');
  await running.says(moments.warmUp);
  running.process.kill('SIGINT');
  await expectExit(running, 2);
  expect(await listResources(getEngine())).toEqual([]);
});

test('the cluster of "up" stays reachable after the command has ended', async () => {
  const user = overTls();
  await expectExit(user.start('up --mode kraft-combined'));
  const { toxiproxy } = [JSON.parse((await user.start('status --json').ended).stdout)].flat()[0];
  const request = `fetch('${toxiproxy}/proxies').then((response) => response.text()).then(console.log)`;
  expect(await expectExit(user.execute('node', '--eval', request))).toContain('node-1');
  for (const line of ['inject pause node-1', 'heal', 'down']) await expectExit(user.start(line));
});

test.each([
  { what: 'was closed', damage: (relay: Docker.Container) => relay.kill() },
  { what: 'stopped responding', damage: (relay: Docker.Container) => relay.pause() },
])('a relay that $what is not an outage of Kafka', async ({ damage }) => {
  const user = overTls();
  const running = user.start('run none --mode kraft-combined --no-retry --out results');
  await running.says(moments.probing);
  const { docker } = getEngine();
  const [relay] = await docker.listContainers({ filters: { name: ['-relay'] } });
  await damage(docker.getContainer(relay!.Id));
  await expectExit(running, 2);
  const { harness, produce } = user.readResult().run!;
  expect(harness.troubles).toContainEqual(
    expect.objectContaining({ task: 'environment', what: expect.stringContaining('relay') }),
  );
  expect(produce.partitions.flatMap(({ windows }) => windows)).toEqual([]);
});

test('the commands of the GitLab example run a night, and keep its results', async () => {
  const example = readFileSync(new URL('../../../docs/examples/gitlab-ci.yml', import.meta.url), 'utf8');
  const { script, after_script: afterScript } = parse(example)['kafka-chaos'];
  const user = overTls({ NIGHT: 'nights/1', ACCEPT_WORSE: '', CI_JOB_TIMEOUT: '7200' });
  const project =
    'mode: kraft\nmax-outage: 60s\nsuites: { short: [broker-crashes] }\nrun: { suite: short }\n';
  writeFileSync(join(user.home, 'kafka-chaos.yaml'), project);
  // The other lines install the tarball and call GitLab, which needs a way to the outside.
  const run = script.find((line: string) => line.includes('kafka-chaos run'));
  await expectExit(user.execute('bash', '-ec', [run, ...afterScript, 'exit "$status"'].join('\n')));
  for (const file of ['chaos-report/junit.xml', 'nights/1/suite.json'])
    expect(existsSync(join(user.home, file)), file).toBe(true);
});
