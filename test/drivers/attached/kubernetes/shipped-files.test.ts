/** The files of compose/kubernetes. test/live/kubernetes/inside-*.test.ts runs them in pods. */
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { packageFolder } from '../../../../src/base/installation.ts';
import { goImage } from '../../../../src/drivers/docker/images/go.ts';
import { newestKafkaVersion } from '../../../../src/model/cluster/mode.ts';

const read = (name: string) => readFileSync(join(packageFolder, 'compose/kubernetes', name), 'utf8');

test('the image has the Java client that "java4" stands for, and the Go of the helper', () => {
  expect(read('Dockerfile')).toContain(`ARG KAFKA_IMAGE=apache/kafka:${newestKafkaVersion}\n`);
  expect(read('Dockerfile')).toContain(`ARG GO_IMAGE=${goImage}\n`);
});

const list = (leader: string, replicas: string, isr: string) =>
  `echo '\tTopic: orders\tPartition: 1\tLeader: ${leader}\tReplicas: ${replicas}\tIsr: ${isr}\tElr: 1\tLastKnownElr: '`;

test.each([
  ['all replicas are in sync', 'true', true],
  ['its own replica is behind', list('0', '0,1,2', '0,2'), false],
  ['only broker 11 is in sync', list('11', '1,11', '11'), false],
  ['another replica is behind', list('0', '0,1,2', '0,1'), true],
  ['brokers 10 and 21 are behind', list('0', '0,10,21', '0'), true],
  ['the partition waits for another broker to become its leader', list('none', '0,1,2', '2'), true],
  ['the tool fails', 'false', false],
  ['the login sees only some topics', 'true', false, 'orders'],
  ['the login cannot see any topic', 'true', false, ''],
])('the probe of broker 1: %s', async (_, describe, isStarted, visible = '__consumer_offsets orders') => {
  using data = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-probe-'));
  writeFileSync(join(data.path, 'meta.properties'), 'directory.id=x\nnode.id=1\n');
  for (const name of ['orders-1', '__consumer_offsets-7', 'deleted-long-ago-0'])
    mkdirSync(join(data.path, name));
  const tool = `#!/bin/sh\nif [ "$3" = --list ]; then printf '%s\\n' ${visible}; else ${describe}; fi`;
  writeFileSync(join(data.path, 'kafka-topics.sh'), tool, { mode: 0o755 });
  await using broker = createServer((socket) => socket.destroy()).listen(0);
  await once(broker, 'listening');
  const patch = read('wait-for-isr.yaml').replace(
    /port=9092 data=\S+/,
    `port=${(broker.address() as AddressInfo).port} data=${data.path}`,
  );
  const [shell, ...args] = parse(patch).spec.template.spec.containers[0].startupProbe.exec.command;
  const { status } = spawnSync(shell, args, { env: { PATH: `${data.path}:${process.env.PATH}` } });
  expect(status).toBe(isStarted ? 0 : 1);
});

test.each(['watch.yaml', 'run.yaml'])('applying %s alone starts nothing', (name) => {
  const job = parseAllDocuments(read(name)).find((each) => each.get('kind') === 'Job')!;
  expect(job.getIn(['spec', 'suspend'])).toBe(true);
});

test.each([
  [[], [], 'add --yes'],
  [['--yes'], ['apply', 'patch', 'delete'], 'could not be started'],
])('without a terminal, run-job.sh with %j changes the cluster with %j', (options, changes, message) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-job-'));
  // It refuses the patch, so that the script ends there.
  const kubectl = `#!/bin/sh
echo "$*" >> calls
case "$*" in *--yes* | *' patch '*) exit 1 ;; *--dry-run*) echo job.batch/watch ;; esac`;
  writeFileSync(join(folder.path, 'kubectl'), kubectl, { mode: 0o755 });
  const [script, manifest] = ['run-job.sh', 'watch.yaml'].map((name) =>
    join(packageFolder, 'compose/kubernetes', name),
  );
  const { status, stderr } = spawnSync('bash', [script!, manifest!, ...options, '--namespace', 'kafka'], {
    cwd: folder.path,
    env: { PATH: `${folder.path}:${process.env.PATH}` },
    encoding: 'utf8',
  });
  expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  expect(
    readFileSync(join(folder.path, 'calls'), 'utf8').match(/(?<=kafka )(apply|patch|delete)/g) ?? [],
  ).toEqual(changes);
});
