/**
 * Formats the disks of a cluster's KRaft nodes. Kafka's tool takes over a second for each node, so it runs
 * once for all of them, except where their files differ.
 */
import type Docker from 'dockerode';
import type { Login } from '../../model/cluster/access.ts';
import { hasDynamicQuorum, listReleaseOptions } from '../../model/cluster/cluster-settings.ts';
import { findNodes, getPort, type Node } from '../../model/cluster/topology.ts';
import { randomUuid } from '../../model/cluster/uuid.ts';
import type { BootOptions } from './boot-options.ts';
import { type ConfigurationContext, nodeProperties } from './configuration.ts';
import { formatDataDirectory } from './image-facts.ts';
import type { ContainerFile } from './tar.ts';

interface Formatter {
  /** @returns what the tool wrote; storage.ts puts the ids of the node into it */
  format(
    node: Node,
    clusterId: string,
    context: ConfigurationContext,
    image?: BootOptions['image'],
  ): Promise<readonly ContainerFile[]>;
  /** Fails if the tool does. */
  sharedFiles: Promise<unknown>;
  /** The first voters of a dynamic quorum know the ids of each other's data directories. By node name. */
  directoryIds: ReadonlyMap<string, string>;
}

export function createFormatter(
  docker: Docker,
  options: BootOptions & {
    clusterId: string;
    users: Promise<readonly Login[]>;
    /** Whether the tool has to run for each node, because this Kafka version refuses copies. */
    separately: boolean;
  },
): Formatter {
  const { image, topology, settings, separately } = options;
  const voters = findNodes(topology, 'controller');
  const isDynamic = hasDynamicQuorum(settings);
  const directoryIds = new Map(isDynamic ? voters.map(({ name }) => [name, randomUuid()]) : []);
  const release = listReleaseOptions(settings);

  const formatVoters = async () => {
    const context = { topology, settings, clientPorts: new Map() };
    const properties = nodeProperties(voters[0]!, context);
    const first = voters.map(
      ({ name, id }, index) =>
        `${id}@${name}:${getPort(topology.nodes, voters[index]!, 'quorum')}:${directoryIds.get(name)}`,
    );
    return await formatDataDirectory(docker, image, {
      node: { properties, clusterId: options.clusterId },
      users: await options.users,
      options: [...release, '--initial-controllers', first.join(',')],
    });
  };
  const filesOfVoters = isDynamic ? formatVoters() : Promise.resolve([]);
  const formatForAll = async (of: BootOptions['image']): Promise<ContainerFile[]> =>
    formatDataDirectory(docker, of, { users: await options.users, options: release });
  const filesOfAll = topology.mode === 'zk' || separately ? Promise.resolve([]) : formatForAll(image);
  const sharedFiles = Promise.all([filesOfVoters, filesOfAll]);
  sharedFiles.catch(() => {});

  return {
    directoryIds,
    sharedFiles,
    async format(node, clusterId, context, imageOfNode = image) {
      if (directoryIds.has(node.name)) return await filesOfVoters;
      // The files contain the metadata version of their image.
      if (!separately && !node.isSpare)
        return await (imageOfNode === image ? filesOfAll : formatForAll(imageOfNode));
      return await formatDataDirectory(docker, imageOfNode, {
        node: { properties: nodeProperties(node, context), clusterId },
        users: node.isSpare ? [] : await options.users,
        options: isDynamic && node.isSpare ? [...release, '--no-initial-controllers'] : release,
      });
    },
  };
}
