import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import Docker from 'dockerode';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { EnvironmentError, UsageError } from '../../../../src/base/errors.ts';
import { tryLock } from '../../../../src/base/lock.ts';
import {
  buildOnce,
  followEngine,
  packFolder,
  removeUnfinishedBuilds,
} from '../../../../src/drivers/docker/images/build.ts';
import { findVersion } from '../../../../src/drivers/docker/images/build-kafka.ts';
import { goPrograms } from '../../../../src/drivers/docker/images/compile-go.ts';
import {
  definitionFolder,
  filesIn,
  findImage,
  hashDefinition,
  isForContributors,
} from '../../../../src/drivers/docker/images/definition.ts';
import { goRelease } from '../../../../src/drivers/docker/images/go.ts';
import { chooseJava } from '../../../../src/drivers/docker/images/java-image.ts';
import { findKafkaImage } from '../../../../src/drivers/docker/images/kafka-image.ts';
import { countDownload, describePullError } from '../../../../src/drivers/docker/images/pull.ts';
import { readImageSources } from '../../../../src/drivers/docker/images/source.ts';
import { nodeCommand } from '../../../../src/drivers/docker/node-command.ts';
import { chooseKafkaVersion, defaultSizes, newestKafkaVersion } from '../../../../src/model/cluster/mode.ts';
import { createTopology } from '../../../../src/model/cluster/topology.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-images-'));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

/** An engine that answers every question about an image with this status. */
function engineWith(statusCode: number): Docker {
  const inspect = () => Promise.reject(Object.assign(new Error('no image'), { statusCode }));
  return { getImage: () => ({ inspect }) } as unknown as Docker;
}

test.each([
  ['3.3.2', 17],
  ['3.8.1', 17],
  ['3.9.2', 21],
  ['4.0.0', 21],
  ['4.1.1', 21],
  ['4.2.0', 25],
  ['4.3.1', 25],
  ['5.0.0', 25],
] as const)('Kafka %s runs on Java %i', (kafka, java) => {
  expect(chooseJava(kafka)).toBe(java);
});

test.each(['{"errorDetail":{"message":"no space"}}', '{"error":"no space"}'])(
  'a build that ends with %s has failed',
  async (line) => {
    const messages = Readable.from([`{"stream":"Step 1"}\n${line}\n`]);
    await expect(followEngine(new Docker(), messages)).rejects.toThrow('no space');
  },
);

describe('the source of images', () => {
  afterEach(() => void vi.unstubAllEnvs());

  test('can be limited to one by the environment', () => {
    vi.stubEnv('KAFKA_CHAOS_IMAGES', '');
    expect(readImageSources()).toEqual(['local', 'pull', 'build']);
    vi.stubEnv('KAFKA_CHAOS_IMAGES', 'build');
    expect(readImageSources()).toEqual(['build']);
  });

  test('is refused if it is unknown', () => {
    vi.stubEnv('KAFKA_CHAOS_IMAGES', 'docker');
    expect(() => readImageSources()).toThrow(
      new UsageError('KAFKA_CHAOS_IMAGES is "docker", but must be one of local, pull, build'),
    );
  });

  test('is named in the error if it has no image', async () => {
    vi.stubEnv('KAFKA_CHAOS_IMAGES', 'local');
    await expect(findKafkaImage(engineWith(404), { version: '3.9.2', say: () => {} })).rejects.toThrow(
      new EnvironmentError(
        'could not get an image for Kafka 3.9.2: not found on this machine; KAFKA_CHAOS_IMAGES=local does not allow other sources',
      ),
    );
  });
});

test.each([
  [
    '(HTTP code 500) server error - Get "https://registry-1.docker.io/v2/": dial tcp: lookup registry-1.docker.io: no such host ',
    'no image registry can be reached',
  ],
  [
    '(HTTP code 404) unexpected - manifest for apache/kafka:9 not found: manifest unknown ',
    'apache/kafka:9 cannot be pulled: manifest for apache/kafka:9 not found: manifest unknown',
  ],
])('shortens the error of a pull', (message, shortened) => {
  expect(describePullError('apache/kafka:9', message)).toBe(shortened);
});

test.each([
  [undefined, 'no login was found'],
  ['DOCKER_AUTH_CONFIG', 'the login came from DOCKER_AUTH_CONFIG'],
])('a refused pull says which login it had (%s)', (origin, login) => {
  expect(describePullError('a.example/kafka:9', 'unauthorized', origin)).toContain(
    `(${login}; check the name of the image, and run "docker login a.example")`,
  );
});

test('a pull counts the bytes of all layers', () => {
  const amounts: string[] = [];
  const count = countDownload((amount) => amounts.push(amount));
  for (const [id, status, current] of [
    ['a', 'Downloading', 5e6],
    ['b', 'Downloading', 20e6],
    ['a', 'Downloading', 9e6],
    ['a', 'Extracting', 1e6],
  ] as const)
    count({ id, status, progressDetail: { current } });
  expect(amounts).toEqual(['5 MB so far', '25 MB so far', '29 MB so far']);
});

test('finds the version of a jar, and ignores jars with similar names', () => {
  const jars = ['log4j-core-test-1.0.jar', 'log4j-core-2.25.4.jar', 'zookeeper-jute-3.8.4.jar'];
  expect(findVersion(jars, 'log4j-core')).toBe('2.25.4');
  expect(findVersion(jars, 'zookeeper')).toBeUndefined();
});

describe('an image definition', () => {
  test('gets a new hash if a file, a name or a parameter changes', () => {
    const hash = () => hashDefinition(folder, '3.9.2');
    writeFileSync(join(folder, 'a'), 'one');
    const first = hash();
    expect(hash()).toBe(first);
    expect(hashDefinition(folder, '4.3.1')).not.toBe(first);
    writeFileSync(join(folder, 'a'), 'two');
    expect(hash()).not.toBe(first);
    writeFileSync(join(folder, 'a'), 'one');
    mkdirSync(join(folder, 'b'));
    expect(hash()).toBe(first);
    writeFileSync(join(folder, 'b', 'c'), '');
    expect(hash()).not.toBe(first);
    expect(filesIn(folder)).toEqual(['a', 'b/c']);
  });

  test('keeps its hash if a Go test changes', () => {
    writeFileSync(join(folder, 'rule.go'), 'code');
    const first = hashDefinition(folder);
    writeFileSync(join(folder, 'rule_test.go'), 'test');
    mkdirSync(join(folder, 'testdata'));
    writeFileSync(join(folder, 'testdata', 'input'), 'data');
    expect(hashDefinition(folder)).toBe(first);
  });

  test('names every Go program, and the Go release of go.mod', () => {
    const tools = definitionFolder('fault-tools');
    const read = (file: string) => readFileSync(join(tools, file), 'utf8');
    expect(
      new Set(
        filesIn(tools)
          .filter((file) => !isForContributors(file))
          .map(dirname),
      ),
    ).toEqual(new Set(['.', ...goPrograms]));
    expect(read('go.mod')).toContain(`\ngo ${goRelease}.`);
  });

  test('is packed with all its files', async () => {
    const archive = Buffer.concat(await Array.fromAsync(packFolder(definitionFolder('kafka'))));
    for (const file of ['Dockerfile', 'training/make-archive.sh']) expect(archive.includes(file)).toBe(true);
    expect(archive.length % 512).toBe(0);
  });
});

test('refuses an invalid image name', async () => {
  expect(await findImage(engineWith(404), 'apache/kafka:1')).toBeUndefined();
  await expect(findImage(engineWith(400), 'Apache/kafka:3.9.2')).rejects.toThrow(
    new UsageError('"Apache/kafka:3.9.2" is not a valid image name'),
  );
});

test('reports a cache folder in which no image can be built', async () => {
  const file = join(folder, 'file');
  writeFileSync(file, '');
  vi.stubEnv('XDG_CACHE_HOME', file);
  const definition = { reference: `test:${process.pid}`, hash: '' };
  await expect(buildOnce(engineWith(404), definition, async () => {})).rejects.toThrow(
    /^images cannot be built in /,
  );
});

test('an image has the version that it contains, unless another one was requested', async () => {
  const labels = { 'kafka-chaos.kafka-version': '3.9.2' };
  const inspect = async () => ({ Id: 'sha256:1', Config: { Labels: labels } });
  const docker = { getImage: () => ({ inspect }) } as unknown as Docker;
  const request = { image: 'my-kafka', version: newestKafkaVersion, say: () => {} };
  const { kafkaVersion } = await findKafkaImage(docker, { ...request, isVersionOpen: true });
  expect(kafkaVersion).toBe('3.9.2');
  await expect(findKafkaImage(docker, request)).rejects.toThrow(
    /contains Kafka 3\.9\.2, not .+; use --kafka 3\.9\.2/,
  );
  expect(chooseKafkaVersion(['kraft'], 'apache/kafka:3.9.2')).toBe('3.9.2');
  expect(chooseKafkaVersion(['kraft'], 'my-kafka:1.0.3')).toBe(newestKafkaVersion);
});

test.each([
  ['a pulled image', {}],
  ['an image with a class archive', { 'kafka-chaos.java-arguments': '@/opt/kafka/jvm.args' }],
])("the nodes of %s run with Kafka's options for the garbage collector", async (_, labels) => {
  const Labels = { 'kafka-chaos.kafka-version': '3.9.2', ...labels };
  const docker = { getImage: () => ({ inspect: async () => ({ Config: { Labels } }) }) } as unknown as Docker;
  const image = await findKafkaImage(docker, { image: 'any', version: '3.9.2', say: () => {} });
  for (const node of createTopology('zk', defaultSizes).nodes)
    expect(nodeCommand(node, image)).toEqual(
      expect.arrayContaining(['-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20']),
    );
});

test("the tag of Confluent's image gives the release of Kafka", () => {
  expect(chooseKafkaVersion(['zk'], 'confluentinc/cp-kafka:7.9.4')).toBe('3.9.0');
  expect(chooseKafkaVersion(['kraft'], 'mirror.example/confluentinc/cp-kafka:8.1.0')).toBe('4.1.0');
  expect(() => chooseKafkaVersion(['zk'], 'confluentinc/cp-kafka:6.2.0')).toThrow('6.2.0 is too old');
});

test('the files of a killed build are removed, but not those of a running one', async () => {
  vi.stubEnv('XDG_CACHE_HOME', folder);
  const building = join(folder, 'kafka-chaos/building');
  mkdirSync(join(building, 'killed-1'), { recursive: true });
  mkdirSync(join(building, 'running-1'));
  using _ = await tryLock('image-running-1');
  expect(await removeUnfinishedBuilds()).toBe(1);
  expect(readdirSync(building)).toEqual(['running-1']);
});
