/**
 * Kafka as a plain StatefulSet of combined KRaft nodes. As in Bitnami's chart, the JVM is process 1, and the
 * container has no root user, no capabilities and a read-only file system.
 */
import { randomBytes } from 'node:crypto';
import { waitUntil } from '../../../src/base/promises.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import type { Access } from '../../../src/model/cluster/access.ts';
import { waitFor } from '../in-use/cluster/wait-for.ts';
import { kafkaImage } from './images.ts';
import { findNodeAddress, type Resource } from './kubectl.ts';
import type { Namespace } from './namespace.ts';
import { claimSpec, provideVolumes } from './volumes.ts';

export const ports = { inside: 9092, controller: 9093, replication: 9094, outside: 9095 };

/** Add the heap, the log level and the class. The small JVM leaves the processors to the measurement. */
export const java = 'java @/opt/kafka/jvm.args -XX:-UseG1GC -XX:+UseSerialGC -XX:TieredStopAtLevel=1';

export interface KafkaOptions {
  /** Node N is reachable from outside at this NodePort plus N. */
  firstNodePort: number;
  /** Of the StatefulSet and its headless service. The default is `kafka`. */
  name?: string;
  /** The default is 3. */
  size?: number;
  clusterId?: string;
  /** Are added to the labels of the pods. */
  labels?: Record<string, string>;
  /** The default only checks that the inside port accepts connections. */
  readinessProbe?: Resource;
  /** Are added to server.properties. `$ID` is the node id. */
  settings?: Record<string, string | number | boolean>;
  /** Changes the pod template's `spec` in any other way. */
  changePod?(spec: Resource): void;
}

export type Kafka = Awaited<ReturnType<typeof deployKafka>>;

/** Returns when all pods are ready, and all brokers are registered. */
export async function deployKafka(namespace: Namespace, options: KafkaOptions) {
  const { firstNodePort, name = 'kafka', size = 3, labels = {} } = options;
  // Kafka's tools would read an id that begins with a hyphen as an option.
  const { clusterId = randomBytes(16).fill(0, 0, 1).toString('base64url') } = options;
  const host = await findNodeAddress();
  const ids = Array.from({ length: size }, (_, id) => id);
  const pods = ids.map((id) => `${name}-${id}`);
  const domain = `${name}.${namespace.name}.svc.cluster.local`;
  const selector = { 'app.kubernetes.io/instance': name };
  const replicas = Math.min(size, 3);

  const settings = {
    'node.id': '$ID',
    'process.roles': 'broker,controller',
    'controller.quorum.voters': ids.map((id) => `${id}@${pods[id]}.${domain}:${ports.controller}`),
    'controller.listener.names': 'CONTROLLER',
    'inter.broker.listener.name': 'REPLICATION',
    listeners: Object.entries(ports).map(([listener, port]) => `${listener.toUpperCase()}://:${port}`),
    'listener.security.protocol.map': Object.keys(ports).map(
      (listener) => `${listener.toUpperCase()}:PLAINTEXT`,
    ),
    'advertised.listeners': [
      `INSIDE://$HOSTNAME.${domain}:${ports.inside}`,
      `REPLICATION://$HOSTNAME.${domain}:${ports.replication}`,
      `OUTSIDE://${host}:$(( ${firstNodePort} + ID ))`,
    ],
    'log.dirs': '/var/lib/kafka/data/log',
    'default.replication.factor': replicas,
    'min.insync.replicas': Math.min(size, 2),
    'offsets.topic.replication.factor': replicas,
    'offsets.topic.num.partitions': 3,
    'group.initial.rebalance.delay.ms': 0,
    ...options.settings,
  };
  const pod = describePod(selector, writeStartScript(settings, clusterId), options.readinessProbe);
  options.changePod?.(pod);

  await provideVolumes(
    namespace.name,
    pods.map((each) => `data-${each}`),
  );
  await namespace.apply(
    describeService(name, { clusterIP: 'None', selector, ports: [{ port: ports.inside }] }),
    ...ids.map((id) =>
      describeService(`${pods[id]}-outside`, {
        type: 'NodePort',
        selector: { 'statefulset.kubernetes.io/pod-name': pods[id] },
        ports: [{ port: ports.outside, nodePort: firstNodePort + id }],
      }),
    ),
    {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name },
      spec: { maxUnavailable: 1, selector: { matchLabels: selector } },
    },
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name },
      spec: {
        serviceName: name,
        replicas: size,
        podManagementPolicy: 'Parallel',
        selector: { matchLabels: selector },
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimSpec }],
        template: { metadata: { labels: { ...labels, ...selector } }, spec: pod },
      },
    },
  );

  const bootstrapServers = ids.map((id) => `${host}:${firstNodePort + id}`);
  const waitUntilHealthy = () => waitUntilInSync(namespace, name, { bootstrapServers });
  await waitForFirstStart(namespace, pods);
  await waitUntilHealthy();
  return {
    name,
    clusterId,
    /** Their names, by node id. */
    pods,
    /** The labels that select exactly these pods. */
    selector,
    /** The NodePorts, by node id. */
    bootstrapServers,
    /** For clients in pods, by node id. */
    insideServers: pods.map((each) => `${each}.${domain}:${ports.inside}`),
    waitUntilHealthy,
  };
}

/** Fails with the log as soon as a container has crashed. */
export async function waitForFirstStart(namespace: Namespace, pods: readonly string[]): Promise<void> {
  const areReady = async () => {
    const found = (await namespace.list('pods')).filter(({ metadata }) => pods.includes(metadata.name));
    const crashed = found.find(({ status }) => status.containerStatuses?.[0].restartCount > 0)?.metadata.name;
    if (crashed)
      throw new Error(`${crashed} crashed:\n${await namespace.run('logs', crashed, '-p', '--tail=30')}`);
    return found.filter(({ status }) => status.containerStatuses?.[0].ready).length === pods.length;
  };
  if (await waitUntil(areReady, { atMostMs: 180_000, pollMs: 2_000 })) return;
  throw new Error(`The pods are not ready after 3 minutes:\n${await namespace.run('events')}`);
}

/**
 * Waits until all pods of a StatefulSet are ready, all brokers are registered, and all replicas are in sync.
 */
export async function waitUntilInSync(namespace: Namespace, name: string, access: Access): Promise<void> {
  await namespace.run('rollout', 'status', `statefulset/${name}`, '--timeout=180s').catch(async (cause) => {
    // The events quote the probes that failed.
    throw new Error(`The pods are not ready:\n${await namespace.run('events')}`, { cause });
  });
  await waitFor(`all brokers of ${name} are in sync`, () => isInSync(access), 500);
}

async function isInSync(access: Access): Promise<boolean> {
  await using admin = openAdmin(access, 'test-health', { requestTimeoutMs: 2_000 });
  const { brokers } = await admin.topicState('');
  return (
    brokers.length === access.bootstrapServers.length && (await admin.outOfSync(brokers.length)).length === 0
  );
}

/** The nodes must find each other before they are ready. */
const describeService = (name: string, spec: Resource) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { publishNotReadyAddresses: true, ...spec },
});

function writeStartScript(settings: Record<string, unknown>, clusterId: string): string {
  const file = '/tmp/server.properties';
  const run = `${java} -Xmx384m -Dlog4j2.level=INFO`;
  return [
    `ID=\${HOSTNAME##*-}`,
    `cat > ${file} <<END`,
    ...Object.entries(settings).map(([key, value]) => `${key}=${value}`),
    'END',
    `[ -f ${settings['log.dirs']}/meta.properties ] || ${run} kafka.tools.StorageTool format -t ${clusterId} -c ${file}`,
    `exec ${run} kafka.Kafka ${file}`,
  ].join('\n');
}

function describePod(
  selector: Record<string, string>,
  script: string,
  readinessProbe: Resource = { tcpSocket: { port: ports.inside }, periodSeconds: 2 },
): Resource {
  const podAffinityTerm = { labelSelector: { matchLabels: selector }, topologyKey: 'kubernetes.io/hostname' };
  return {
    enableServiceLinks: false,
    securityContext: { fsGroup: 1001 },
    // Only preferred, so that the pod of a drained node finds another node.
    affinity: {
      podAntiAffinity: {
        preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }],
      },
    },
    volumes: [{ name: 'tmp', emptyDir: {} }],
    containers: [
      {
        name: 'kafka',
        image: kafkaImage,
        command: ['sh', '-ec', script],
        ports: Object.entries(ports).map(([name, containerPort]) => ({ name, containerPort })),
        readinessProbe,
        resources: { requests: { cpu: '300m' } },
        volumeMounts: [
          { name: 'data', mountPath: '/var/lib/kafka/data' },
          { name: 'tmp', mountPath: '/tmp' },
        ],
        securityContext: {
          runAsUser: 1001,
          runAsGroup: 1001,
          runAsNonRoot: true,
          readOnlyRootFilesystem: true,
          allowPrivilegeEscalation: false,
          capabilities: { drop: ['ALL'] },
        },
      },
    ],
  };
}
