/** The images of Kafka and Toxiproxy: their versions, and the class archive. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import { EnvironmentError, UsageError } from '../../src/base/errors.ts';
import { findProgram } from '../../src/base/run-command.ts';
import { connectEngine } from '../../src/drivers/docker/engine/engine.ts';
import { removeCluster } from '../../src/drivers/docker/engine/leftovers.ts';
import { ownerLabels } from '../../src/drivers/docker/engine/ownership.ts';
import { buildImage } from '../../src/drivers/docker/images/build.ts';
import { findKafkaImage, kafkaJvmOptions } from '../../src/drivers/docker/images/kafka-image.ts';
import { findToxiproxyImage } from '../../src/drivers/docker/images/toxiproxy-image.ts';
import { runOnce } from '../../src/drivers/docker/run-once.ts';
import { usualKafkaVersions } from '../../src/entry/commands/setup.ts';
import { buildOfficialLike } from './official-like.ts';

afterEach(() => {
  vi.unstubAllEnvs();
});
// A failed test may have left an image.
afterAll(() => removeCluster(docker, 'images-test'));

const say = () => {};
const docker = await connectEngine({ install: true, say });

/** A machine that pulls its images, such as a runner of GitHub, lacks the tools to build them. */
const source = process.env.KAFKA_CHAOS_IMAGES;
const canBuild = source ? source === 'build' : findProgram('mmdebstrap') !== undefined;

async function run(image: string, entrypoint: string, args: readonly string[]) {
  const output = new PassThrough();
  const chunks: Buffer[] = [];
  output.on('data', (chunk: Buffer) => chunks.push(chunk));
  const [{ StatusCode: status }, container] = await docker.run(image, [...args], output, {
    Tty: true,
    Entrypoint: [entrypoint],
    Labels: ownerLabels('images-test'),
    HostConfig: { NetworkMode: 'none' },
  });
  await container.remove({ v: true });
  return { status, output: Buffer.concat(chunks).toString() };
}

describe.each(usualKafkaVersions)('the image of Kafka %s', (version) => {
  it('has that version of Kafka, says how its Java is started, and runs as user 1000', async () => {
    const image = await findKafkaImage(docker, { version, say });
    const { output } = await run(image.reference, 'java', [
      ...image.javaArguments,
      'kafka.Kafka',
      '--version',
    ]);
    expect(output).toContain(version);
    expect((await docker.getImage(image.id).inspect()).Config.User).toMatch(/^(1000|appuser)/);
  });

  it('lets a program without a network find its own host name, which a JVM would wait for', async () => {
    const { reference } = await findKafkaImage(docker, { version, say });
    const command = ['sh', '-c', 'grep -w "$(cat /etc/hostname)" /etc/hosts'];
    const lines = await runOnce(docker, { image: reference, command, files: [] }, (ended) => ended.lines);
    expect(lines.join('\n')).toContain('127.0.0.1');
  });

  it.runIf(canBuild)('takes its classes from the archive, with the heaps of all roles', async () => {
    vi.stubEnv('KAFKA_CHAOS_IMAGES', 'build');
    const image = await findKafkaImage(docker, { version, say });
    for (const heap of ['-Xmx512m', '-Xmx1g']) {
      const { output } = await run(image.reference, 'java', [
        ...image.javaArguments,
        '-Xms256m',
        heap,
        '-Xlog:class+load',
        'kafka.Kafka',
        '--version',
      ]);
      expect(output).toMatch(/ kafka\.Kafka source: shared objects file/);
    }
  });

  it('works like the official image: no own files and no shell', async () => {
    const reference = await buildOfficialLike(docker, version);
    const image = await findKafkaImage(docker, { version, image: reference, say });
    expect(image).toMatchObject({
      source: 'given',
      javaArguments: ['-cp', '/opt/kafka/libs/*', ...kafkaJvmOptions],
    });
    const { status, output } = await run(reference, 'java', [
      ...image.javaArguments,
      'kafka.Kafka',
      '--version',
    ]);
    expect(output).toContain(version);
    expect(status).toBe(0);
    await expect(run(reference, 'sh', ['-c', 'true'])).rejects.toThrow(/"sh"/);
  });
});

it('an image with another Kafka than was asked for is refused', async () => {
  const reference = await buildOfficialLike(docker, '4.4.0');
  const request = findKafkaImage(docker, { version: '3.9.2', image: reference, say });
  await expect(request).rejects.toThrow(UsageError);
  await expect(request).rejects.toThrow('--kafka 4.4.0');
});

it.runIf(canBuild)(
  'a Kafka version that does not exist leaves nothing behind, and says what failed',
  async () => {
    const before = (await docker.listImages({ all: true })).length;
    vi.stubEnv('KAFKA_CHAOS_IMAGES', 'build');
    const request = findKafkaImage(docker, { version: '4.3.999', say });
    await expect(request).rejects.toThrow(EnvironmentError);
    // The second one is in Maven's error.
    await expect(request).rejects.toThrow(/4\.3\.999.*4\.3\.999/);
    expect((await docker.listImages({ all: true })).length).toBe(before);
  },
);

it('a build that fails half-way leaves no image behind', async () => {
  const before = (await docker.listImages({ all: true })).map(({ Id }) => Id).sort();
  const context = mkdtempSync(join(tmpdir(), 'kafka-chaos-broken-'));
  writeFileSync(join(context, 'Dockerfile'), 'FROM scratch\nCOPY Dockerfile /\nCOPY server /\n');
  const request = buildImage(docker, { reference: 'kafka-chaos-test/broken:1', context, labels: {} });
  await expect(request).rejects.toThrow(/kafka-chaos-test\/broken:1.*server/);
  expect((await docker.listImages({ all: true })).map(({ Id }) => Id).sort()).toEqual(before);
});

it('Toxiproxy says its version', async () => {
  const reference = await findToxiproxyImage(docker, { say });
  const { output } = await run(reference, '/toxiproxy', ['-version']);
  expect(output).toMatch(/2\.11\.0|git/);
});
