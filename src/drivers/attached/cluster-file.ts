/** `cluster.yaml`: a cluster that runs already, as `attach` writes it and as people edit it. */

import { basename, dirname, relative, resolve } from 'node:path';
import { z } from 'zod';
import { nameInErrors, UsageError } from '../../base/errors.ts';
import { refuseNewer } from '../../base/format-version.ts';
import { rememberSecrets } from '../../base/secrets/mask-data.ts';
import { parseData } from '../../base/text/parse-data.ts';
import { isMap, parseYaml } from '../../base/text/parse-yaml.ts';
import { readTextFile } from '../../base/text/read-text-file.ts';
import { yaml } from '../../base/text/yaml.ts';
import { splitAddress } from '../../model/cluster/access.ts';
import { compareVersions, standingModes } from '../../model/cluster/mode.ts';
import {
  linkNodes,
  type Node,
  type PortKind,
  portKinds,
  type Topology,
} from '../../model/cluster/topology.ts';

const isPort = (port: number) => port >= 1 && port <= 65_535;
const address = z
  .string()
  .regex(/^[^\s,/]+:\d+$/, 'must be host:port, such as localhost:9092')
  .refine((text) => isPort(splitAddress(text).port), 'must have a port from 1 to 65535');

/** All values are read as text, so that `kafka: 4.0` and `rack: 01` keep their digits. */
const number = (schema: z.ZodInt) =>
  z.preprocess(
    (value) => (typeof value === 'string' && /^-?[\d.]+$/.test(value) ? Number(value) : value),
    schema,
  );

/** Also without brackets, as in Kafka's `process.roles`. */
const list = <Schema extends z.ZodType>(schema: Schema) =>
  z.preprocess((value) => (typeof value === 'string' ? (value.match(/[^\s,]+/g) ?? []) : value), schema);

const command = z.string().min(1).optional();

/**
 * Commands of the shell that act on the process of a node. `logs` prints its log, and goes on as the log
 * grows.
 */
const commandNames = ['kill', 'stop', 'start', 'pause', 'resume', 'logs'] as const;
export type CommandName = (typeof commandNames)[number];

/** It becomes an argument of kubectl, and a part of a path of the API. */
export const kubernetesName = z.string().regex(/^[a-z0-9][a-z0-9.-]*$/, 'is not a valid name in Kubernetes');

const podSchema = z.strictObject({ name: kubernetesName, container: kubernetesName });
export type PodContainer = z.output<typeof podSchema>;

/** The names of the resources from which each command reads the certificates and the login. */
const strimziSchema = z.strictObject({
  kafka: kubernetesName,
  listener: z.string().min(1),
  user: kubernetesName.optional(),
});
export type StrimziSection = z.output<typeof strimziSchema>;

const kubernetesSchema = z.strictObject({
  /** Without it, kubectl uses the current context, or the service account of its pod. */
  context: z.string().min(1).optional(),
  namespace: kubernetesName,
  /**
   * Contexts of different Kubernetes clusters can have the same name, but their namespaces have different
   * UIDs.
   */
  namespaceUid: z.string().min(1),
  /** An image that the Kubernetes nodes can pull, with the programs of compose/fault-tools. */
  helperImage: z.string().min(1).optional(),
  allowDrain: z.stringbool().optional(),
  strimzi: strimziSchema.optional(),
});
export type KubernetesSection = z.output<typeof kubernetesSchema>;

const nodeSchema = z.strictObject({
  name: z.string().regex(/^[\w.-]+$/, 'may contain only letters, digits, ".", "_" and "-"'),
  id: number(z.int().nonnegative()),
  roles: list(z.array(z.enum(['broker', 'controller', 'zookeeper'])).nonempty()),
  rack: z.string().optional(),
  /** Of the node's main service, from this machine. */
  address: address.optional(),
  container: z.string().min(1).optional(),
  pod: podSchema.optional(),
  /** In the network of the container or pod. */
  ports: z.partialRecord(z.enum(portKinds), number(z.int().positive().max(65_535))).default({}),
  ...(Object.fromEntries(commandNames.map((name) => [name, command])) as Record<CommandName, typeof command>),
});
export type AttachedNode = z.output<typeof nodeSchema>;

const version = 'kafka-chaos/cluster/1';

const schema = z.strictObject({
  /** The first files had none. */
  schema: z.literal(version).default(version),
  /** Kafka's id of the cluster, so that another cluster at the same address is not taken for it. */
  id: z.string(),
  kafka: z.string().refine((text) => text !== '', 'is missing'),
  mode: z.enum(standingModes),
  /** The path of `client.properties`, from the folder of this file. */
  clientConfig: z.string().min(1).optional(),
  /** The services that expect TLS. */
  tls: list(z.array(z.enum(portKinds))).optional(),
  kubernetes: kubernetesSchema.optional(),
  nodes: z.array(nodeSchema).nonempty(),
});
export type ClusterFile = Omit<z.output<typeof schema>, 'schema'>;

/** @throws UsageError if the file cannot be read, or is no cluster */
export function readClusterFile(path: string): ClusterFile {
  const text = readTextFile(path, { name: path });
  const [document, second] = nameInErrors(path, () => parseYaml(text));
  if (!isMap(document?.data) || !('nodes' in document.data)) {
    throw new UsageError(
      `${path} does not describe a cluster; use the command "attach" to generate a cluster file`,
    );
  }
  if (second !== undefined)
    throw new UsageError(`${path} has several YAML documents; keep one cluster in each file`);
  refuseNewer(path, document.data.schema, version);
  // Other fields may hold what the nodes share through merge keys, like the x- fields of Docker Compose.
  const fields = Object.entries(document.data).filter(
    ([name]) => name in schema.shape || !(name.startsWith('x-') || document.hasAnchor([name])),
  );
  const {
    schema: _,
    clientConfig,
    ...file
  } = parseData(schema, Object.fromEntries(fields), basename(path), 'cluster');
  rememberSecrets(file);
  const contradiction = findContradiction({ ...file, clientConfig });
  if (contradiction !== undefined) throw new UsageError(`${basename(path)}: the cluster ${contradiction}`);
  return {
    ...file,
    ...(clientConfig !== undefined && { clientConfig: resolve(dirname(path), clientConfig) }),
  };
}

/** A copied entry that was not edited completely would send a fault to the wrong node. */
function findContradiction({
  kafka,
  mode,
  clientConfig,
  kubernetes,
  nodes,
}: ClusterFile): string | undefined {
  const uniqueFields: Record<string, (node: AttachedNode) => string | undefined> = {
    name: ({ name }) => name,
    // ZooKeeper servers have ids of their own.
    id: ({ id, roles }) => `${id} ${roles.includes('zookeeper')}`,
    address: ({ address }) => address?.toLowerCase(),
    pod: ({ pod }) => pod?.name,
  };
  for (const [field, read] of Object.entries(uniqueFields)) {
    const [, same] = [...Map.groupBy(nodes, read)].find(([value, all]) => value && all.length > 1) ?? [];
    if (same !== undefined)
      return `has two nodes with the same ${field}: ${same[0]!.name} and ${same[1]!.name}`;
  }
  const hasPods = nodes.some(({ pod }) => pod !== undefined);
  if (hasPods !== (kubernetes !== undefined))
    return 'needs both the field "kubernetes" and nodes with a pod, or neither of them';
  if (hasPods && nodes.some(({ container }) => container !== undefined))
    return 'has both pods and Docker containers; kafka-chaos supports only one of them in a cluster';
  if (clientConfig !== undefined && kubernetes?.strimzi?.user !== undefined)
    return 'has two logins; remove either clientConfig or kubernetes.strimzi.user';
  const brokers = nodes.filter(({ roles }) => roles.includes('broker'));
  if (brokers.length === 0) return 'has no node with the role broker';
  const unreachable = brokers.find(({ address }) => address === undefined);
  if (unreachable !== undefined) return `has a broker without an address: ${unreachable.name}`;
  const foreignRole = mode === 'zk' ? 'controller' : 'zookeeper';
  const foreign = nodes.find(({ roles }) => roles.includes(foreignRole));
  if (foreign !== undefined)
    return `has the mode ${mode}, but ${foreign.name} has the role ${foreignRole}; correct the mode or the roles`;
  if (mode === 'zk' && /^\d/.test(kafka) && compareVersions(kafka, '4') >= 0)
    return `has the mode zk, but Kafka ${kafka} has no ZooKeeper mode; correct the mode or the version`;
  return undefined;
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
    ...(cluster.kubernetes === undefined
      ? [
          ' To control a node with shell commands instead of Docker, replace its "container" field with commands such as:',
          '   kill: ssh kafka1 sudo systemctl kill --signal=KILL kafka',
          '   start: ssh kafka1 sudo systemctl start kafka',
        ]
      : []),
  ].join('\n');
  yaml.visit(document, {
    Pair(_, { key, value }) {
      const name = yaml.isScalar(key) ? key.value : undefined;
      if (
        (name === 'roles' || name === 'ports' || name === 'tls' || name === 'pod') &&
        yaml.isCollection(value)
      )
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
  const portOf = ({ name }: Node, portKind: PortKind) =>
    nodes.find((node) => node.name === name)?.ports[portKind] ?? 0;
  return linkNodes(mode, plain, portOf);
}

export const findNode = ({ nodes }: ClusterFile, { name }: { name: string }): AttachedNode =>
  nodes.find((node) => node.name === name)!;

/** The addresses of the brokers. */
export const serversOf = ({ nodes }: ClusterFile): string[] =>
  nodes.flatMap(({ roles, address }) => (roles.includes('broker') ? [address!] : []));

export const hasOwnNetwork = ({ container, pod }: AttachedNode): boolean => (container ?? pod) !== undefined;

/** The pods, by the names of their nodes. */
export const listPlaces = ({ nodes }: ClusterFile): Map<string, PodContainer> =>
  new Map(nodes.flatMap(({ name, pod }) => (pod === undefined ? [] : [[name, pod]])));
