import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type Docker from 'dockerode';
import type { Ending } from '../../base/launch.ts';
import type {
  ControlledProcess,
  InstanceRequest,
  PipedProgram,
  ProgramContainers,
} from '../../model/cluster/built-program.ts';
import { ignoreStatus } from './engine/docker-error.ts';
import { ownerLabels } from './engine/ownership.ts';
import type { ToolImage } from './images/tool-image.ts';
import { attachTo } from './streams.ts';
import { controlContainer } from './supervised-container.ts';
import { tarOf } from './tar.ts';

const propertiesPath = '/tmp/client.properties';
/** As in Kubernetes. */
const graceSeconds = 30;

/** Runs a Java program of kafka-chaos in containers, for a machine without Java. */
export const openProgramContainers = (image: ToolImage): ProgramContainers => ({
  startInstance: (request) => startInstance(image, request),
  launch: async (command, environment) => await launch(await create(image, command, environment)),
});

async function create(
  { docker, reference }: ToolImage,
  command: readonly string[],
  environment: InstanceRequest['environment'],
): Promise<Docker.Container> {
  const login = environment.KAFKA_CLIENT_PROPERTIES;
  const variables = { ...environment, ...(login && { KAFKA_CLIENT_PROPERTIES: propertiesPath }) };
  const container = await docker.createContainer({
    Image: reference,
    Entrypoint: [...command],
    Env: Object.entries(variables).map(([name, value]) => `${name}=${value}`),
    Labels: ownerLabels(),
    OpenStdin: true,
    StdinOnce: true,
    StopTimeout: graceSeconds,
    // The brokers advertise ports on the 127.0.0.1 of the engine's machine.
    HostConfig: { NetworkMode: 'host', LogConfig: { Type: 'none', Config: {} } },
  });
  if (login)
    await container.putArchive(tarOf([{ name: propertiesPath, content: readFileSync(login) }]), {
      path: '/',
    });
  return container;
}

const remove = (container: Docker.Container): Promise<void> =>
  container.remove({ force: true, v: true }).catch(ignoreStatus(404));

async function startInstance(
  image: ToolImage,
  { command, environment, onLine, onExit }: InstanceRequest,
): Promise<ControlledProcess & AsyncDisposable> {
  const supervision = new AbortController();
  const createInstance = () => create(image, ['sh', '-c', command], environment);
  const instance = await controlContainer(await createInstance(), {
    create: createInstance,
    signal: supervision.signal,
    async beforeStart(container) {
      const { output, errors } = await attachTo(container);
      for (const input of [output, errors]) createInterface({ input }).on('line', (line) => onLine?.(line));
    },
    onExit(reason) {
      if (!onExit(reason)) supervision.abort();
    },
  });
  return {
    ...instance,
    async [Symbol.asyncDispose]() {
      supervision.abort();
      await remove(instance.getContainer());
    },
  };
}

async function launch(container: Docker.Container): Promise<PipedProgram> {
  const { input, output, errors } = await attachTo(container);
  const hasPrinted = once(input, 'close').catch(() => {});
  await container.start();
  const waitForEnd = async (): Promise<Ending> => {
    const { StatusCode: status } = await container.wait();
    await hasPrinted;
    await remove(container);
    return { status, signal: null };
  };
  const closed = waitForEnd().catch((error): Ending => ({ status: null, signal: null, error }));
  // This fails if the program has ended already.
  const kill = () => container.kill().catch(() => {});
  return {
    child: { stdin: input, stdout: output, stderr: errors },
    closed,
    signal: kill,
    async endInput(graceMs) {
      input.end();
      const limit = setTimeout(kill, graceMs);
      await closed;
      clearTimeout(limit);
    },
  };
}
