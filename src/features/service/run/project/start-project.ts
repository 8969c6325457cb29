/** Starts a copy of a team's Compose project. It has the labels of the cluster, so `clean` removes it too. */

import type Docker from 'dockerode';
import { isLoopback } from '../../../../base/loopback.ts';
import type { Usage } from '../../../../base/process-usage.ts';
import { unlessAborted } from '../../../../base/promises.ts';
import { containerName } from '../../../../drivers/docker/container.ts';
import { ownerLabels } from '../../../../drivers/docker/engine/ownership.ts';
import { isPodman, requireClosedNetworks } from '../../../../drivers/docker/engine/traits.ts';
import { executeIn } from '../../../../drivers/docker/execute.ts';
import { readMemoryUse } from '../../../../drivers/docker/memory.ts';
import { holdRulesInContainers } from '../../../../drivers/docker/packets.ts';
import { controlContainer } from '../../../../drivers/docker/supervised-container.ts';
import { runCompose } from '../../compose/command.ts';
import { nameFiles } from '../../compose/files.ts';
import {
  isolateProject,
  listOwnVolumes,
  listWritableFolders,
  replaceOwnVolumes,
} from '../../compose/isolate.ts';
import { planProject } from '../../compose/plan.ts';
import type { ProjectObserver, ProjectRequest, RunningProject } from '../../compose/project.ts';
import { listUsers } from '../../compose/settings.ts';
import { type BackendContext, controlBackend } from './backend.ts';
import { copyFolders } from './copy-folders.ts';
import { enterServices } from './enter-service.ts';
import { type GatewayTarget, startGateway, startUrlGateway } from './gateway.ts';
import { imitateLifecycle } from './lifecycle.ts';
import { listPortUrls, serveLocalPorts, waitForService } from './local-ports.ts';
import { followProject, listContainers, listNetworks, removeProject, removeVolumes } from './resources.ts';

/** All runs of a command test the same images. */
const builtFiles = new Set<string>();

export async function startProject(
  docker: Docker,
  target: GatewayTarget & { serviceServers: readonly string[] },
  request: ProjectRequest,
  observer: ProjectObserver,
): Promise<RunningProject> {
  await requireClosedNetworks(docker);
  // Beside a command, no container has the name of the service.
  const { service = '', store } = request;
  const file = nameFiles(request.file);
  const plan = await planProject(request, observer.signal);
  const { model, kafka, dependencies, localPorts, folders, leftOut, gaps } = plan;
  const name = containerName(target.id, 'project');
  const engine = (await isPodman(docker)) ? 'podman' : 'docker';
  const copy = isolateProject(model, {
    ...request,
    name,
    folders,
    engine,
    labels: ownerLabels(target.id),
  });
  const closing = new AbortController();
  const signal = AbortSignal.any([observer.signal, closing.signal]);
  if (!builtFiles.has(file)) {
    for (const line of [...leftOut, `preparing the images of ${file}`]) observer.say(line);
    await runCompose(copy, ['build'], signal);
    builtFiles.add(file);
  }

  await using cleanUp = new AsyncDisposableStack();
  cleanUp.defer(() => removeProject(docker, name));
  const urls = [...request.urls, ...listPortUrls(localPorts)];
  const routes = { project: name, service, urls };
  const gateway = cleanUp.use(await startGateway(docker, target, kafka, routes));
  const urlGateway = urls.length > 0 ? cleanUp.use(await startUrlGateway(docker, target, routes)) : undefined;
  cleanUp.use(await serveLocalPorts(localPorts, urlGateway, target.serviceServers));
  cleanUp.use(await followProject(docker, name, { ...observer, signal }));
  cleanUp.defer(() => closing.abort());
  await runCompose(copy, ['up', '--no-start'], signal);
  const networks = await listNetworks(docker, name);
  for (const network of networks) for (const each of [gateway, urlGateway]) await each?.join(network);
  await copyFolders(docker, target, name, folders);
  await runCompose(copy, ['up', '--detach', '--no-recreate'], signal);
  for (const each of localPorts.length > 0 ? [store ?? [], dependencies].flat() : [])
    await waitForService(each, localPorts, signal);

  const create = async (from = copy): Promise<Docker.Container> => {
    const before = await listContainers(docker, name, service);
    const scale = ['--scale', `${service}=${before.length + 1}`];
    await runCompose(from, ['up', '--no-start', '--no-deps', '--no-recreate', ...scale, service], signal);
    const after = await listContainers(docker, name, service);
    return docker.getContainer(after.find((id) => !before.includes(id))!);
  };
  const unclaimed = (await listContainers(docker, name, service)).map((id) => docker.getContainer(id));
  const [storeId] = store === undefined ? [] : await listContainers(docker, name, store);
  const storeInstance =
    storeId === undefined ? undefined : await controlContainer(docker.getContainer(storeId));
  const running = cleanUp.move();
  const gateways = [gateway];
  const hasSeen = async (client: Docker.Container): Promise<boolean> =>
    (await Promise.all(gateways.map((each) => each.hasSeen(client)))).includes(true);
  const ofBackends: BackendContext = {
    docker,
    project: name,
    holdRules: holdRulesInContainers(docker, { id: target.id, image: target.toxiproxyImage }),
    findGateways() {
      // A service that runs as a command connects through the gateway of the URLs itself.
      const spared = [gateways.at(-1)!, ...(urlGateway && request.service !== undefined ? [urlGateway] : [])];
      return Promise.all(spared.flatMap((each) => networks.map(each.findAddress)));
    },
  };
  return {
    async addInstance(onExit, isTemporary) {
      const from = isTemporary ? replaceOwnVolumes(copy, service) : copy;
      const instance = await controlContainer(unclaimed.pop() ?? (await create(from)), {
        ...imitateLifecycle(copy, service, { ...observer, signal }),
        onExit,
        create,
        signal,
      });
      return {
        ...instance,
        hasConnected: () => hasSeen(instance.getContainer()),
        readUsage: () => readContainerUsage(instance.getContainer()),
      };
    },
    store: storeInstance,
    storeUsers: request.resultsIn === undefined ? [] : listUsers(request.resultsIn, model),
    gaps,
    backends: {
      ...(store !== undefined && { store: controlBackend([store], ofBackends) }),
      ...(dependencies.length > 0 && { dependencies: controlBackend(dependencies, ofBackends) }),
    },
    async wipeVolumes() {
      await removeVolumes(docker, name, service, listOwnVolumes(copy, service));
      return listWritableFolders(copy, service);
    },
    async changeAddress() {
      const old = gateways.at(-1)!;
      const next = running.use(
        await startGateway(docker, target, kafka, routes, `gateway-${gateways.length + 1}`),
      );
      gateways.push(next);
      for (const network of networks) await next.join(network);
      const [before, after] = [await old.findAddress(networks[0]!), await next.findAddress(networks[0]!)];
      await old.retire(networks, () => observer.onOldAddress?.());
      return { before, after };
    },
    async hasOtherClients() {
      const ofInputs = request.urls.filter((url) => !request.sideUrls?.includes(url));
      const names = [service, ...ofInputs.map((url) => new URL(url).hostname)];
      const known = (await Promise.all(names.map((each) => listContainers(docker, name, each)))).flat();
      const others = (await listContainers(docker, name)).filter((id) => !known.includes(id));
      return (await Promise.all(others.map((id) => hasSeen(docker.getContainer(id))))).includes(true);
    },
    reach: {
      enter: enterServices(docker, copy),
      mapUrl: (url) => (isLoopback(new URL(url).hostname) ? url : urlGateway!.toLocalUrl(url)),
    },
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}

/** The engine can be on another machine. */
const readWithinMs = 3_000;

async function readContainerUsage(container: Docker.Container): Promise<Usage> {
  const attempt = <T>(work: Promise<T>): Promise<T | undefined> =>
    unlessAborted(work, AbortSignal.timeout(readWithinMs)).catch(() => undefined);
  const [memory, descriptors] = await Promise.all([
    attempt(readMemoryUse(container)),
    attempt(countDescriptors(container)),
  ]);
  return { memoryBytes: memory?.usedBytes || undefined, descriptors: descriptors || undefined };
}

/** @returns 0 if the image has no shell */
async function countDescriptors(container: Docker.Container): Promise<number> {
  const { exitCode, stdout } = await executeIn(container, ['sh', '-c', 'echo $$ /proc/[0-9]*/fd/*']);
  const [shell, ...paths] = stdout.split(' ');
  return exitCode ? 0 : paths.filter((path) => !path.startsWith(`/proc/${shell}/`)).length;
}
