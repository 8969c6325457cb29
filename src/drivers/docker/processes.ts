/**
 * The processes of a cluster's nodes. Remembers the container of each node, and the changes to its image and
 * coordination.
 */
import type Docker from 'dockerode';
import { EnvironmentError, HarnessError, UsageError } from '../../base/errors.ts';
import type { NodeChange, Replacement } from '../../model/cluster/abilities/processes.ts';
import { listLogDirectories } from '../../model/cluster/cluster-settings.ts';
import { type Coordination, getInitialCoordination } from '../../model/cluster/migration.ts';
import { applyEdit } from '../../model/cluster/settings.ts';
import { findNode, type Node } from '../../model/cluster/topology.ts';
import type { BootOptions } from './boot-options.ts';
import type { ConfigurationContext } from './configuration.ts';
import type { FindContainer } from './container-control.ts';
import { controlDisk } from './disk.ts';
import { ignoreStatus } from './engine/docker-error.ts';
import type { Host } from './hosts.ts';
import type { KafkaImage } from './images/kafka-image.ts';
import { startNodeProcess } from './node-process.ts';
import type { Protection } from './security/protection.ts';
import { dataFiles, needsFormatting } from './storage.ts';
import type { ContainerFile } from './tar.ts';

/** After this time, Docker kills a process that has not shut down. */
const shutdownTimeoutSeconds = 60;

/** No function waits until a started node is ready. */
export interface NodeProcesses {
  /** Whether the node belongs to the cluster now. Some nodes join later, and others were removed. */
  isMember(node: Node): boolean;
  /** The container of a node's process. Each replacement creates a new container. */
  containerOf: FindContainer;
  imageOf(node: Node): KafkaImage;
  coordinatedBy(node: Node): Coordination;
  replacement: Replacement;
}

export function createProcesses(
  docker: Docker,
  options: Omit<BootOptions, 'toxiproxyImage'> & {
    cluster: string;
    clientPorts: Promise<ConfigurationContext['clientPorts']>;
    protection: Promise<Protection | undefined>;
    hosts: ReadonlyMap<string, Host>;
    format(
      node: Node,
      clusterId: string,
      context: ConfigurationContext,
      image: KafkaImage,
    ): Promise<readonly ContainerFile[]>;
    /** The ids of the data directories of a dynamic quorum's first voters, by node name. */
    directoryIds?: ReadonlyMap<string, string>;
  },
): NodeProcesses {
  const { cluster, topology, settings, hosts, addOns = [], format, launch = startNodeProcess } = options;
  const containers = new Map<string, Docker.Container>();
  const changes = new Map<string, NodeChange>();
  const getCoordination = (node: Node) =>
    changes.get(node.name)?.coordinatedBy ?? getInitialCoordination(topology, node);

  const findImage = (version = options.image.kafkaVersion): KafkaImage => {
    const image = version === options.image.kafkaVersion ? options.image : options.images?.get(version);
    if (image === undefined) throw new EnvironmentError(`there is no image for Kafka ${version}`);
    return image;
  };

  /** The id for which the nodes are formatted. A migration and the fault `reformat` change it. */
  let latestClusterId: string | undefined;

  /** Without a cluster id, the node keeps the files on its disk. */
  const start = async (node: Node, clusterId?: string, change?: NodeChange) => {
    if (change !== undefined) changes.set(node.name, change);
    latestClusterId = clusterId ?? latestClusterId;
    const image = findImage(changes.get(node.name)?.kafkaVersion);
    const coordinatedBy = getCoordination(node);
    const [clientPorts, protection] = [await options.clientPorts, await options.protection];
    const { voters, brokerSettings } = changes.get(node.name) ?? {};
    const context = {
      topology,
      settings: { ...settings, broker: applyEdit(settings.broker ?? {}, brokerSettings ?? {}) },
      nodeSettings: options.nodeSettings,
      clientPorts,
      coordinatedBy,
      protection,
      voters,
    };
    let data: ContainerFile[] = [];
    if (clusterId !== undefined) {
      const formatted = needsFormatting(node, coordinatedBy)
        ? await format(node, clusterId, context, image)
        : [];
      data = dataFiles(node, coordinatedBy, clusterId, formatted, {
        directories: listLogDirectories(node.roles.includes('broker') ? settings : {}),
        directoryId: options.directoryIds?.get(node.name),
      });
    }
    const host = hosts.get(node.name)!;
    const hasSlowDisk = options.slowDisks?.includes(node.name) ?? false;
    const parts = { cluster, node, host, image, context, addOns, data, hasSlowDisk };
    containers.set(node.name, await launch(docker, parts));
  };

  const stop = async ({ name }: Node) => {
    const container = containers.get(name);
    if (container === undefined) return;
    await container.stop({ t: shutdownTimeoutSeconds }).catch(ignoreStatus(304));
    await container.remove({ force: true, v: true });
    containers.delete(name);
  };

  const clear = async ({ name }: Node) => {
    const host = hosts.get(name)!;
    if (host.disk !== undefined) await controlDisk(host, 'clear');
  };

  const containerOf: FindContainer = ({ name }) => {
    const container = containers.get(findNode(topology, name).name);
    if (container === undefined)
      throw new EnvironmentError(`${name} is not currently a member of the cluster`);
    return container;
  };

  return {
    isMember: ({ name }) => containers.has(name),
    containerOf,
    imageOf: ({ name }) => findImage(changes.get(name)?.kafkaVersion),
    coordinatedBy: getCoordination,
    replacement: {
      identify: (node) => containerOf(node).id,
      describe: (node) => ({
        kafkaVersion: options.image.kafkaVersion,
        brokerSettings: {},
        coordinatedBy: getCoordination(node),
        ...changes.get(node.name),
      }),
      start,
      join: (node, change = {}) => start(node, latestClusterId, change),
      async replace(node, clusterId = latestClusterId) {
        await containers.get(node.name)!.remove({ force: true, v: true });
        await clear(node);
        await start(node, clusterId);
      },
      async exchange(node, change) {
        if (hosts.get(node.name)!.disk === undefined) {
          throw new EnvironmentError(
            `${node.name} has no separate data volume, so replacing its container would delete its data`,
          );
        }
        changes.set(node.name, { ...changes.get(node.name), ...change });
        try {
          await stop(node);
          await start(node);
        } catch (cause) {
          if (cause instanceof UsageError) throw cause;
          throw new HarnessError(
            `the container of ${node.name} could not be replaced: ${(cause as Error).message}`,
            { cause },
          );
        }
      },
      async end(node) {
        await stop(node);
        changes.delete(node.name);
        await clear(node);
      },
    },
  };
}
