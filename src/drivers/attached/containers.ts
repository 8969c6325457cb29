/** Containers of somebody else: their networks and their logs. */
import { randomBytes } from 'node:crypto';
import type Docker from 'dockerode';
import { EnvironmentError } from '../../base/errors.ts';
import { connectProgram, type RemoteProgram } from '../../base/remote-program.ts';
import { startContainer } from '../docker/container.ts';
import { lookUpFrom, pingFrom } from '../docker/host-program.ts';
import type { KafkaImage } from '../docker/images/kafka-image.ts';
import { hostProgram } from '../docker/links.ts';
import { followLog } from '../docker/logs.ts';
import { holdRulesInContainers, rulePermissions } from '../docker/packets.ts';
import { attachTo } from '../docker/streams.ts';
import type { AttachedNode } from './cluster-file.ts';
import { addTime } from './log-times.ts';
import type { NodeNetworks } from './node-networks.ts';

export interface Engine {
  docker: Docker;
  /** Has the host program. */
  image: string;
  /** For Java clients, by version. */
  kafkaImages: Map<string, KafkaImage>;
}

/** @param id of the cluster, which labels the helper containers */
export function reachContainerNetworks(
  id: string,
  engine: Engine,
  find: (node: { name: string }) => AttachedNode,
): NodeNetworks {
  const { docker, image } = engine;
  const inspect = (name: string) => docker.getContainer(find({ name }).container!).inspect();

  /** Containers in the networks of nodes, from which links are pinged, by the start of the node. */
  const pingers = new Map<string, Promise<Docker.Container>>();
  const findPinger = async (node: string) => {
    const { Id, State } = await inspect(node);
    const key = `${Id} ${State.StartedAt}`;
    const name = `${node}-${State.StartedAt.replaceAll(/\D/g, '')}`;
    const create = {
      Image: image,
      Entrypoint: [hostProgram],
      HostConfig: { NetworkMode: `container:${Id}` },
    };
    return await pingers.getOrInsertComputed(key, () => startContainer(docker, id, name, create));
  };

  /**
   * @returns the container whose network gets the rules
   * @throws EnvironmentError if others use that network: their packets would be lost, too
   */
  const requireOwnNetwork = async (node: string): Promise<string> => {
    const mode = (await inspect(node)).HostConfig.NetworkMode ?? '';
    if (mode !== 'host' && !mode.startsWith('container:')) return find({ name: node }).container!;
    throw new EnvironmentError(
      `${node} shares its network with the host or with another container (network_mode: ${mode}), so kafka-chaos cannot change the network of this node alone`,
    );
  };
  const holdRules = holdRulesInContainers(docker, { id, image });
  return {
    async readAddresses(node) {
      const { NetworkSettings } = await inspect(node);
      return new Map(
        Object.values(NetworkSettings.Networks)
          .filter(({ IPAddress }) => IPAddress)
          .map(({ NetworkID, IPAddress }) => [NetworkID, IPAddress]),
      );
    },
    async identify(node) {
      const { State } = await inspect(node);
      return State.Running ? State.StartedAt : undefined;
    },
    pingFrom: async (node, pings, times) => await pingFrom(await findPinger(node), pings, times),
    pingInside: async (node, ping, times) => (await pingFrom(await findPinger(node), [ping], times))[0]!,
    lookUp: async (node, timeoutMs) =>
      await lookUpFrom(await findPinger(node), (await inspect(node)).Name.slice(1), timeoutMs),
    holdRules: async (node, rules) => await holdRules(await requireOwnNetwork(node), rules),
    start: async (node, command) => await startInNetwork(engine, id, await requireOwnNetwork(node), command),
  };
}

async function startInNetwork(
  { docker, image }: Engine,
  cluster: string,
  container: string,
  command: readonly string[],
): Promise<RemoteProgram> {
  const helper = await startContainer(docker, cluster, `proxy-${randomBytes(4).toString('hex')}`, {
    Image: image,
    Entrypoint: [hostProgram],
    Cmd: [...command],
    OpenStdin: true,
    StdinOnce: true,
    HostConfig: { NetworkMode: `container:${container}`, ...rulePermissions },
  });
  const { input, output, errors } = await attachTo(helper);
  const closed = new Promise((resolve) => input.once('close', resolve));
  const end = async () => {
    input.destroy();
    await helper.remove({ force: true, v: true });
  };
  return connectProgram({ input, output, errors }, { closed, end });
}

export async function* followWithTime(
  container: Docker.Container,
  signal?: AbortSignal,
  sinceSeconds?: number,
): AsyncGenerator<string> {
  for await (const line of followLog(container, signal, sinceSeconds, { timestamps: true }))
    yield addTime(line);
}
