/**
 * The files in a node's data directory before its first start.
 *
 * A KRaft node needs a formatted directory. Kafka's formatting tool takes over a second for each node. What
 * it writes is the same for every node and cluster of a version, except for the ids in `meta.properties`. So
 * the tool runs once for an image (image-facts.ts), and each node gets a copy with its own ids.
 */

import { posix } from 'node:path';
import { metadataFolder } from '../../model/cluster/log-files.ts';
import type { Coordination } from '../../model/cluster/migration.ts';
import type { Node } from '../../model/cluster/topology.ts';
import { randomUuid } from '../../model/cluster/uuid.ts';
import type { ContainerFile } from './tar.ts';

export function needsFormatting(node: Node, coordinatedBy: Coordination): boolean {
  if (node.roles.includes('zookeeper')) return false;
  return coordinatedBy === 'quorum' || node.roles.includes('controller');
}

/**
 * The files for the first start of a node, by path in its data directory.
 * @param formatted what the formatting tool wrote for any node of this Kafka version
 * @param clusterId the same for all nodes of a cluster
 * @param options.directories its log directories, relative to the data directory
 * @param options.directoryId the voters of a dynamic quorum know each other's
 */
export function dataFiles(
  node: Node,
  coordinatedBy: Coordination,
  clusterId: string,
  formatted: readonly ContainerFile[],
  {
    directories = ['.'],
    directoryId,
  }: { directories?: readonly string[]; directoryId?: string | undefined } = {},
): ContainerFile[] {
  if (node.roles.includes('zookeeper')) return [{ name: 'myid', content: `${node.id}\n` }];
  if (!needsFormatting(node, coordinatedBy)) return [];
  return directories.flatMap((folder, index) => {
    const ids = {
      'cluster.id': clusterId,
      'node.id': String(node.id),
      'directory.id': directoryId ?? randomUuid(),
    };
    // Docker would create the folder for root only.
    const itself = folder === '.' ? [] : [{ name: `${folder}/`, content: '' }];
    // Kafka refuses a metadata log in any but the first directory.
    const own = formatted.filter(({ name }) => index === 0 || !name.includes(metadataFolder));
    const files = own.map(({ name, content }) => ({
      name: posix.join(folder, name),
      content: name === 'meta.properties' ? withIds(String(content), ids) : content,
    }));
    return [...itself, ...files];
  });
}

/** Adds no key: before 3.7, Kafka has no directory ids, and refuses log directories whose files differ. */
const withIds = (properties: string, ids: Readonly<Record<string, string>>): string =>
  properties.replace(/^([\w.]+)=.*$/gm, (line, key: string) => (key in ids ? `${key}=${ids[key]}` : line));
