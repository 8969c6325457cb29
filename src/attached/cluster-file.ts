/** `cluster.yaml`: a cluster that runs already, as `attach` writes it and as people edit it. */

import { basename, dirname, relative, resolve } from 'node:path';
import * as yaml from 'yaml';
import { z } from 'zod';
import { UsageError } from '../base/errors.ts';
import { refuseNewer } from '../base/format-version.ts';
import { standingModes } from '../cluster/mode.ts';
import { linkNodes, type Node, type Service, services, type Topology } from '../cluster/topology.ts';
import { parseData } from '../text/parse-data.ts';
import { readTextFile } from '../text/read-text-file.ts';

const address = z.string().regex(/^\S+:\d+$/, 'must be host:port, such as localhost:9092');
const command = z.string().min(1).optional();

/** Commands of the shell that act on the process of a node. `logs` prints its log, and goes on as the log grows. */
const commandNames = ['kill', 'stop', 'start', 'pause', 'resume', 'logs'] as const;
export type CommandName = (typeof commandNames)[number];

const nodeSchema = z.strictObject({
  name: z.string().regex(/^[\w.-]+$/, 'may contain only letters, digits, ".", "_" and "-"'),
  id: z.int().nonnegative(),
  roles: z.array(z.enum(['broker', 'controller', 'zookeeper'])).nonempty(),
  rack: z.string().optional(),
  /** Of the node's main service, from this machine. */
  address: address.optional(),
  container: z.string().min(1).optional(),
  /** In the network of the container. */
  ports: z.partialRecord(z.enum(services), z.int().positive().max(65_535)).default({}),
  ...(Object.fromEntries(commandNames.map((name) => [name, command])) as Record<CommandName, typeof command>),
});
export type AttachedNode = z.output<typeof nodeSchema>;

const version = 'kafka-chaos/cluster/1';

const schema = z
  .strictObject({
    /** The first files had none. */
    schema: z.literal(version).default(version),
    /** Kafka's id of the cluster, so that another cluster at the same address is not taken for it. */
    id: z.string(),
    kafka: z.string(),
    mode: z.enum(standingModes),
    /** The path of `client.properties`, from the folder of this file. */
    clientConfig: z.string().min(1).optional(),
    /** The services that expect TLS. */
    tls: z.array(z.enum(services)).optional(),
    nodes: z.array(nodeSchema).nonempty(),
  })
  .refine(({ nodes }) => new Set(nodes.map(({ name }) => name)).size === nodes.length, {
    error: 'has two nodes with the same name',
  })
  .refine(({ nodes }) => nodes.every(({ roles, address }) => !roles.includes('broker') || address), {
    error: 'has a broker without an address',
  });
export type ClusterFile = Omit<z.output<typeof schema>, 'schema'>;

/** @throws UsageError if the file cannot be read, or is no cluster */
export function readClusterFile(path: string): ClusterFile {
  const text = readTextFile(path, { name: path });
  let data: unknown;
  try {
    data = yaml.parse(text);
  } catch (error) {
    throw new UsageError(`${path} is not valid YAML: ${(error as Error).message.split('\n')[0]}`);
  }
  if (typeof data !== 'object' || data === null || !('nodes' in data)) {
    throw new UsageError(
      `${path} does not describe a cluster; use the command "attach" to generate a cluster file`,
    );
  }
  refuseNewer(path, (data as { schema?: unknown }).schema, version);
  const { schema: _, clientConfig, ...file } = parseData(schema, data, basename(path), 'cluster');
  return {
    ...file,
    ...(clientConfig !== undefined && { clientConfig: resolve(dirname(path), clientConfig) }),
  };
}

/**
 * Short, and made to be edited: fields that most people leave alone share a line.
 * @param folder of the file
 */
export function formatClusterFile(
  { nodes, tls, clientConfig, ...cluster }: ClusterFile,
  folder = '.',
): string {
  const document = new yaml.Document(
    {
      schema: version,
      ...cluster,
      ...(clientConfig !== undefined && { clientConfig: relative(folder, clientConfig) }),
      ...(tls?.length && { tls }),
      nodes: nodes.map(withoutDefaults),
    },
    { aliasDuplicateObjects: false },
  );
  document.commentBefore = [
    ' This file describes the cluster that kafka-chaos is allowed to break. The guide "Attached clusters" explains the fields.',
    ' Keep every node in the list: kafka-chaos refuses to run if the cluster has a broker that is not listed here.',
    ' To control a node with shell commands instead of Docker, replace its "container" field with commands such as:',
    '   kill: ssh kafka1 sudo systemctl kill --signal=KILL kafka',
    '   start: ssh kafka1 sudo systemctl start kafka',
  ].join('\n');
  yaml.visit(document, {
    Pair(_, { key, value }) {
      const name = yaml.isScalar(key) ? key.value : undefined;
      if ((name === 'roles' || name === 'ports' || name === 'tls') && yaml.isCollection(value))
        value.flow = true;
    },
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

const withoutDefaults = ({ ports, ...node }: AttachedNode) => ({
  ...node,
  ...(Object.keys(ports).length > 0 && { ports }),
});

/** The links have the ports of the file. Without one, a link of that service cannot be damaged. */
export function topologyOf({ mode, nodes }: ClusterFile): Topology {
  const plain = nodes.map(({ name, id, roles, rack }): Node => ({ name, id, roles, ...(rack && { rack }) }));
  const portOf = ({ name }: Node, service: Service) =>
    nodes.find((node) => node.name === name)?.ports[service] ?? 0;
  return linkNodes(mode, plain, portOf);
}

export const findNode = ({ nodes }: ClusterFile, { name }: { name: string }): AttachedNode =>
  nodes.find((node) => node.name === name)!;

/** The addresses of the brokers. */
export const serversOf = ({ nodes }: ClusterFile): string[] =>
  nodes.flatMap(({ roles, address }) => (roles.includes('broker') ? [address!] : []));
