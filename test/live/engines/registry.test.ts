/**
 * A user without Go, whose engine reaches only a registry that needs a login. The tests build on each other:
 * the first one compiles the helper image, and pushes it to the mirror.
 */

import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { findProgram } from '../../../src/base/run-command.ts';
import { connectEngine } from '../../../src/drivers/docker/engine/engine.ts';
import { buildImage, followEngine, nameImage } from '../../../src/drivers/docker/images/build.ts';
import { definitionLabel } from '../../../src/drivers/docker/images/definition.ts';
import type { DockerConfig } from '../../../src/drivers/docker/images/docker-config.ts';
import { goImage } from '../../../src/drivers/docker/images/go.ts';
import { toxiproxyReference } from '../../../src/drivers/docker/images/toxiproxy-image.ts';
import { tarOf } from '../../../src/drivers/docker/tar.ts';
import { newestKafkaVersion as version } from '../../../src/model/cluster/mode.ts';
import type { Machine } from '../machine.ts';
import { buildLookAlike } from '../official-like.ts';
import { importGoImage, startGoProxy } from './registry/go.ts';
import { account, prefix, push, registry, startRegistry, storageFolder } from './registry/start-registry.ts';
import {
  type StandIn,
  startDocker,
  startPodman,
  startUserMachine,
  stateFolder,
} from './stand-ins/engines.ts';
import { programFolder } from './stand-ins/install-package.ts';
import { expectExit, listResources } from './stand-ins/situation.ts';
import { logIn } from './stand-ins/user.ts';

const official = `apache/kafka:${version}`;
const setup = `setup --kafka ${version}`;
const storeLogin = (password: string): DockerConfig => ({
  auths: { [registry]: { auth: btoa(`${account.username}:${password}`) } },
});
const loggedIn = storeLogin(account.password);
/** The user's PATH, which must not have Go. */
const tools = join(stateFolder, 'registry-tools');

const cleanUp = new AsyncDisposableStack();
let engine: StandIn;
let userMachine: Machine;
beforeAll(async () => {
  for (const each of [storageFolder, tools]) rmSync(each, { recursive: true, force: true });
  mkdirSync(tools);
  for (const name of ['nsenter', 'setpriv']) symlinkSync(findProgram(name)!, join(tools, name));
  const answer = JSON.stringify({ Username: account.username, Secret: account.password });
  const helper = `#!/bin/sh\nread host\n[ "$1 $host" = "get ${registry}" ] && echo '${answer}'\n`;
  writeFileSync(join(tools, 'docker-credential-company'), helper, { mode: 0o755 });
  engine = cleanUp.use(await startDocker('registry'));
  userMachine = cleanUp.use(await startUserMachine(engine));
  await startRegistry(engine);
  await pushOutline(official, `/opt/kafka/libs/kafka_2.13-${version}.jar`);
});
beforeEach(() => removeImages());
afterEach(async () => expect(await listResources(engine)).toEqual([]));
afterAll(() => cleanUp.disposeAsync());

function createUser(config = loggedIn, variables: Record<string, string> = {}) {
  const user = logIn(userMachine, {
    DOCKER_HOST: `unix://${engine.socket}`,
    PATH: `${programFolder}:${tools}`,
    TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX: `${prefix}/`,
    ...variables,
  });
  mkdirSync(join(user.home, '.docker'));
  writeFileSync(join(user.home, '.docker/config.json'), JSON.stringify(config));
  return user;
}

/** `setup` reads only the names of jars, so an image with one empty file is enough for it. */
async function pushOutline(name: string, file: string): Promise<void> {
  const { docker } = engine;
  await followEngine(docker, await docker.importImage(tarOf([{ name: file, content: '' }]), { repo: name }));
  await push(engine, name, name);
  for (const each of [name, `${prefix}/${name}`]) await docker.getImage(each).remove();
}

async function removeImages({ docker } = engine): Promise<void> {
  // The steps of a build can appear as images once the image itself is gone.
  for (let images = await docker.listImages(); images.length > 0; images = await docker.listImages())
    for (const { Id } of images) await docker.getImage(Id).remove({ force: true });
}

async function listImages({ docker } = engine): Promise<string[]> {
  const images = await docker.listImages();
  return images.flatMap(({ Id, RepoTags }) => (RepoTags?.length ? RepoTags : [Id])).sort();
}

/** The installed package as npm builds it from a git address: without the compiled programs. */
function hideCompiledPrograms(): Disposable {
  const folder = join(programFolder, '../kafka-chaos/dist/helpers');
  renameSync(folder, `${folder}-hidden`);
  return { [Symbol.dispose]: () => renameSync(`${folder}-hidden`, folder) };
}

test('missing helper programs are compiled in the Go image of the mirror, with GOPROXY', async () => {
  using _ = hideCompiledPrograms();
  await importGoImage(engine);
  await push(engine, goImage, `library/${goImage}`);
  await removeImages();
  const GOPROXY = await startGoProxy(engine);
  const wrongProxy = `${GOPROXY}/nothing`;
  const failure = await expectExit(createUser(loggedIn, { GOPROXY: wrongProxy }).start(setup), 2);
  expect(failure).toMatch(/404.*GOPROXY.*HTTPS_PROXY/);
  const [go, kafka] = [`${prefix}/library/${goImage}`, `${prefix}/${official}`];
  expect(await listImages()).toEqual([kafka, go]);

  // The mirror's image stands for that of another version, and must not be used.
  await pushOutline(toxiproxyReference, '/toxiproxy');
  await expectExit(createUser(loggedIn, { GOPROXY }).start(setup));
  await push(engine, toxiproxyReference, toxiproxyReference);
  const { Config } = await engine.docker.getImage(toxiproxyReference).inspect();
  expect(Config.Labels).toHaveProperty([definitionLabel]);
  expect(await listImages()).toEqual([kafka, `${prefix}/${toxiproxyReference}`, go, toxiproxyReference]);
});

test('missing helper programs come from the mirror', async () => {
  using _ = hideCompiledPrograms();
  // Without GOPROXY, nothing could be compiled.
  await expectExit(createUser().start(setup));
  await engine.docker.getImage(toxiproxyReference).remove();
  // Without a login, nothing could be pulled again.
  await expectExit(createUser({}).start(setup));
});

test('setup pulls only the image of Kafka, with the login from a credential helper', async () => {
  await expectExit(createUser({ credsStore: 'company', auths: { [registry]: {} } }).start(setup));
  expect(await listImages()).toEqual([`${prefix}/${official}`, toxiproxyReference]);
});

test.each([
  ['missing', {}, false],
  ['wrong', storeLogin('expired'), true],
])('setup says what to do about a %s login', async (_, config, namesFile) => {
  const output = await expectExit(createUser(config).start(setup), 2);
  expect(output.includes('config.json')).toBe(namesFile);
  expect(output).toContain(`docker login ${registry}`);
});

test.each([
  ['ours/confluent:latest', '/usr/share/java/kafka/kafka_2.13-7.9.4-ccs.jar', 0, '3.9.0'],
  ['ours/bitnami:latest', '/opt/bitnami/kafka/libs/kafka_2.12-3.8.1.jar', 0, '3.8.1'],
  ['ours/other:latest', '/opt/kafka/libs/other.jar', 2, '/opt/kafka/libs'],
])('setup --image %s looks for the jars', async (name, file, status, named) => {
  await pushOutline(name, file);
  expect(await expectExit(createUser().start(`setup --image ${name}`), status)).toContain(named);
});

test('upgrade checks the versions of both images', async () => {
  await pushOutline('ours/kafka:old', '/usr/share/java/kafka/kafka_2.13-7.9.4-ccs.jar');
  const line = `upgrade --from 3.9.2 --image ours/kafka:old --to 4.0.2 --to-image ${official} --out out`;
  expect(await expectExit(createUser().start(line), 64)).toContain(`--to ${version}`);
});

describe('Podman', () => {
  let podman: StandIn;
  beforeAll(async () => {
    podman = cleanUp.use(await startPodman('registry-podman'));
    await startRegistry(podman);
  });
  beforeEach(() => removeImages(podman));
  const start = (line: string, variables: Record<string, string> = {}) =>
    createUser(loggedIn, { DOCKER_HOST: `unix://${podman.socket}`, ...variables }).start(line);

  test('pulls with the login, and finds the jars', async () => {
    await pushOutline('ours/kafka:8', '/usr/share/java/kafka/kafka_2.13-8.0.3-ccs.jar');
    expect(await expectExit(start('setup --image ours/kafka:8'))).toContain('4.0.0');
  });

  test('finds images that were copied as files, under localhost/ and docker.io/', async () => {
    await expectExit(createUser().start(setup));
    for (const [name, copy] of [
      [toxiproxyReference, `localhost/${toxiproxyReference}`],
      [`${prefix}/${official}`, `docker.io/${official}`],
    ] as const) {
      await nameImage(engine.docker, name, copy);
      await copyImage(copy, engine, podman);
    }
    expect(await listImages(podman)).toEqual([`docker.io/${official}`, `localhost/${toxiproxyReference}`]);
    await expectExit(start(setup, { KAFKA_CHAOS_IMAGES: 'local', KAFKA_CHAOS_IMAGE_PREFIX: '' }));
  });

  test('keeps neither a replaced image nor a failed build, like Docker', async () => {
    const context = mkdtempSync(join(tools, 'context-'));
    for (const each of [engine, podman]) {
      const build = (lastStep: string) => {
        writeFileSync(join(context, 'Dockerfile'), `FROM scratch\nCOPY Dockerfile /\n${lastStep}\n`);
        return buildImage(each.docker, { reference: 'ours/built:1', context, labels: { made: 'here' } });
      };
      for (const step of ['USER 1', 'USER 2', 'USER 2']) await build(step);
      await expect(build('COPY missing /')).rejects.toThrow(/missing/);
      expect(await listImages(each)).toEqual([expect.stringMatching(/ours\/built:1$/)]);
      const { Config } = await each.docker.getImage('ours/built:1').inspect();
      expect(Config).toMatchObject({ User: '2', Labels: { made: 'here' } });
    }
  });
});

async function copyImage(name: string, from: Pick<StandIn, 'docker'>, { docker }: StandIn): Promise<void> {
  await followEngine(docker, await docker.loadImage(await from.docker.getImage(name).get()));
}

test("a first run boots Kafka from the mirror, in Confluent's layout", async () => {
  const VERSION = version.replace(/^4/, '8');
  const name = `confluentinc/cp-kafka:${VERSION}`;
  const context = join(import.meta.dirname, 'registry/confluent-like');
  const docker = await connectEngine({ install: false, say: () => {} });
  const built = await buildLookAlike(docker, version, context, { VERSION });
  await copyImage(built, { docker }, engine);
  await push(engine, built, name);
  await removeImages();
  const user = createUser();
  const options = `--client java --out results --mode kraft-combined --image ${name}`;
  await expectExit(user.start(`run kill-leader ${options}`));
  expect(user.readResult().run!.cluster.images.kafka).toContain(`${prefix}/${name}`);
});
