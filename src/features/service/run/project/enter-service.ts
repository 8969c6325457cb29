/** Runs commands in the services of a project. Containers are looked up each time, as faults replace them. */

import type Docker from 'dockerode';
import { EnvironmentError } from '../../../../base/errors.ts';
import { splitPlainCommand } from '../../../../base/shell-words.ts';
import type { ComposeModel } from '../../compose/model.ts';
import type { ServiceCommand } from '../service-control.ts';
import { copyInlineFiles } from './lifecycle.ts';
import { describeContainers, serviceLabel } from './resources.ts';

export function enterServices(
  docker: Docker,
  project: ComposeModel & { name: string },
): (command: ServiceCommand) => Promise<string[]> {
  const shells = new Map<string, boolean>();
  return async ({ service, line, variables, mayCreate }) => {
    const all = (await describeContainers(docker, project.name, service)).sort(
      (a, b) => a.Created - b.Created,
    );
    const running = all.find(({ State }) => State === 'running');
    const id = (running ?? (mayCreate ? all[0] : undefined))?.Id;
    if (id === undefined) throw new EnvironmentError(`the command runs in ${service}, which is not running`);
    if (!shells.has(service)) shells.set(service, await hasShell(docker.getContainer(id)));
    const words = (!shells.get(service) && splitPlainCommand(line)) || ['sh', '-c', line];
    if (running === undefined) {
      const oneOff = await createOneOff(docker, id, words, variables);
      await copyInlineFiles(docker.getContainer(oneOff), project, service);
      return ['docker', 'start', '--attach', oneOff];
    }
    // Docker takes the values from its environment, so that the list of processes shows no token.
    const passed = Object.keys(variables).flatMap((name) => ['--env', name]);
    return ['docker', 'exec', '--interactive', ...passed, id, ...words];
  };
}

const hasShell = (container: Docker.Container): Promise<boolean> =>
  container.infoArchive({ path: '/bin/sh' }).then(
    (response) => {
      response?.resume?.();
      return true;
    },
    ({ statusCode }) => statusCode !== 404,
  );

/**
 * Like `docker compose run`, for a service that exits until its own migration has run. The container is as
 * isolated as the original, and is removed with the project.
 */
async function createOneOff(
  docker: Docker,
  original: string,
  words: string[],
  variables: ServiceCommand['variables'],
): Promise<string> {
  const { Config, HostConfig, NetworkSettings } = await docker.getContainer(original).inspect();
  const { id } = await docker.createContainer({
    Image: Config.Image,
    User: Config.User,
    WorkingDir: Config.WorkingDir,
    Entrypoint: words,
    Env: [...(Config.Env ?? []), ...Object.entries(variables).map((entry) => entry.join('='))],
    // It must not count as an instance of the service.
    Labels: { ...Config.Labels, [serviceLabel]: 'after-start', 'com.docker.compose.oneoff': 'True' },
    // Its output can be a token, so it gets no log.
    HostConfig: { ...HostConfig, RestartPolicy: { Name: 'no' }, LogConfig: { Type: 'none', Config: {} } },
  });
  for (const network of Object.keys(NetworkSettings.Networks))
    if (network !== HostConfig.NetworkMode) await docker.getNetwork(network).connect({ Container: id });
  return id;
}
