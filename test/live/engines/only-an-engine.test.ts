/**
 * A user who is not root, and has neither Java, Maven, Go nor mmdebstrap. The engine runs on another machine
 * with the DNS options of a pod, like docker:dind, and starts without images.
 */
import { chownSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { findProgram, runCommand } from '../../../src/base/run-command.ts';
import { officialJavaImage } from '../../../src/drivers/docker/images/java-image.ts';
import { dependencyPlugin, mavenImage } from '../../../src/drivers/docker/images/maven.ts';
import { toxiproxyReference } from '../../../src/drivers/docker/images/toxiproxy-image.ts';
import { runOnce } from '../../../src/drivers/docker/run-once.ts';
import type { Machine } from '../machine.ts';
import { importJavaImages, startMavenRepository } from './registry/java.ts';
import { account, prefix, push, registry, startRegistry, storageFolder } from './registry/start-registry.ts';
import {
  engineAddress,
  getTlsVariables,
  install,
  nobody,
  type StandIn,
  startDocker,
  startUserMachine,
  stateFolder,
} from './stand-ins/engines.ts';
import { programFolder } from './stand-ins/install-package.ts';
import { expectExit, listResources } from './stand-ins/situation.ts';
import { logIn } from './stand-ins/user.ts';

/** Apache has no image of it. */
const version = '3.6.2';
const name = 'only-an-engine';
/** The user's PATH and cache. */
const folder = join(stateFolder, name);

const cleanUp = new AsyncDisposableStack();
let engine: StandIn;
let userMachine: Machine;
let mavenSettings: string;
beforeAll(async () => {
  // Other tests leave images in the registry that this user has to build.
  for (const each of [folder, storageFolder, join(stateFolder, 'machines', name)])
    rmSync(each, { recursive: true, force: true });
  mkdirSync(folder);
  chownSync(folder, nobody, nobody);
  for (const program of ['sh', 'ps']) symlinkSync(findProgram(program)!, join(folder, program));
  engine = cleanUp.use(await startDocker(name));
  userMachine = cleanUp.use(await startUserMachine(engine));
  const ofPod = `nameserver ${engineAddress}\nsearch ci.svc.cluster.local svc.cluster.local\noptions ndots:5\n`;
  await engine.machine.run('mount', '--bind', engine.machine.write('resolv.conf', ofPod), '/etc/resolv.conf');
  await startRegistry(engine);
  [, mavenSettings] = await Promise.all([
    publishImages(),
    startMavenRepository(engine, [
      ['kafka', `-Dkafka.version=${version} ${dependencyPlugin}:copy-dependencies`],
      ['mirror-maker', `-Dkafka.version=${version} ${dependencyPlugin}:copy-dependencies`],
      ['services', `compile ${dependencyPlugin}:copy-dependencies`],
      ['prometheus', `${dependencyPlugin}:copy -Dartifact=io.prometheus.jmx:jmx_prometheus_javaagent:1.0.1`],
    ]),
  ]);
});
afterEach(async () => expect(await listResources(engine)).toEqual([]));
afterAll(() => cleanUp.disposeAsync());

async function publishImages(): Promise<void> {
  await importJavaImages(engine);
  for (const image of [mavenImage, officialJavaImage(17), officialJavaImage(25)]) {
    await push(engine, image, image);
    for (const each of [image, `${prefix}/${image}`]) await engine.docker.getImage(each).remove();
  }
}

function createUser() {
  const auths = { [registry]: { auth: btoa(`${account.username}:${account.password}`) } };
  const user = logIn(userMachine, {
    ...getTlsVariables(engine),
    PATH: `${programFolder}:${folder}`,
    XDG_CACHE_HOME: folder,
    KAFKA_CHAOS_IMAGE_PREFIX: prefix,
    DOCKER_AUTH_CONFIG: JSON.stringify({ auths }),
  });
  mkdirSync(join(user.home, '.m2'));
  writeFileSync(join(user.home, '.m2/settings.xml'), mavenSettings);
  return user;
}

async function run(line: string): Promise<string> {
  const running = createUser().start(`run ${line} --kafka ${version} --no-retry`);
  const output = await expectExit(running);
  console.log((await running.ended).stdout);
  return output;
}

test('Kafka 3.6 gets an image, a Java service crashes in a container, and musl finds the nodes', async () => {
  const options = '--built-in-service java-transactions --client java-local --security SASL_PLAINTEXT:PLAIN';
  const output = await run(`service-crashes --mode kraft --keep ${options}`);
  for (const image of [mavenImage, officialJavaImage(17)]) expect(output).toContain(`${prefix}/${image}`);
  expect(output).not.toContain('golang');

  const [host] = await engine.docker.listContainers({ filters: { name: ['broker-1-host'] } });
  const inNode = await lookUpWithMusl('controller-1', `container:${host!.Id}`);
  const withOptionsOfPod = await lookUpWithMusl('controller-1', host!.HostConfig.NetworkMode);
  await expectExit(createUser().start('clean --all'));
  expect({ inNode, withOptionsOfPod }).toEqual({ inNode: true, withOptionsOfPod: false });
});

test('MirrorMaker runs in a container', async () => {
  const intervals = ['emit.checkpoints', 'sync.group.offsets', 'refresh.groups'].map(
    (each) => `--set mirror:${each}.interval.seconds=5`,
  );
  const output = await run(`planned-move --mode kraft --mirror-version ${version} ${intervals.join(' ')}`);
  expect(output).toContain('kafka-chaos/java-program:');
});

test('the metrics agent is downloaded in a container', async () => {
  const module = join(programFolder, '../kafka-chaos/dist/src/features/alerts/run/metrics-agent.js');
  const script = `const jar = await (await import('${module}')).findMetricsAgent(console.log); console.log(jar.includes('JavaAgent.class'));`;
  expect(await expectExit(createUser().execute('node', '--eval', script))).toContain('true');
});

async function lookUpWithMusl(host: string, network: string): Promise<boolean> {
  await install({ 'musl-gcc': 'musl-tools' });
  const source =
    '#include <netdb.h>\nint main(int n, char **names) { struct addrinfo *found; return getaddrinfo(names[1], 0, 0, &found) != 0; }';
  writeFileSync(join(folder, 'look-up.c'), source);
  await runCommand('musl-gcc', ['-static', '-o', 'look-up', 'look-up.c'], { cwd: folder });
  const files = [{ name: '/look-up', content: readFileSync(join(folder, 'look-up')), isProgram: true }];
  const program = { image: toxiproxyReference, command: ['/look-up', host], files, network };
  return await runOnce(engine.docker, program, ({ status }) => status === 0);
}
