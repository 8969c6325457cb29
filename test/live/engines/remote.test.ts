/** An engine on another machine, as with docker:dind. */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { remoteHost, startDocker } from './stand-ins/engines.ts';
import { expectExit, useEngine } from './stand-ins/situation.ts';
import { logIn } from './stand-ins/user.ts';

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
  expect((await user.start('doctor').ended).stdout).toMatch(/context "far".*through a relay/s);
});

test.each(['kill-leader --built-in-service kafkajs-loop', 'clients-cut-off --security SSL'])(
  '%s passes',
  async (line) => {
    await expectExit(overTls().start(`run ${line} --mode kraft`));
  },
);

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
])('a relay that $what is not an outage of Kafka', async ({ what, damage }) => {
  const user = overTls();
  const running = user.start('run none --mode kraft-combined --no-retry --out results');
  await running.says(/probing each/);
  const { docker } = getEngine();
  const [relay] = await docker.listContainers({ filters: { name: ['-relay'] } });
  await damage(docker.getContainer(relay!.Id));
  expect(await expectExit(running, 2)).toContain(`the relay to the engine ${what}`);
  expect(user.readResult().run!.produce.partitions.flatMap(({ windows }) => windows)).toEqual([]);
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
