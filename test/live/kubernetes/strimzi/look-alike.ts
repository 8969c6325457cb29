/**
 * What Strimzi's operator creates for a Kafka with three brokers and a dedicated controller, without the
 * operator. The resources have only the fields that kafka-chaos reads. Only operator-stand-in.ts acts on
 * them.
 */
import { randomBytes } from 'node:crypto';
import { type Authority, createAuthority } from '../../../../src/drivers/docker/security/certificates.ts';
import type { Access } from '../../../../src/model/cluster/access.ts';
import { findNodeAddress, type Resource } from '../kubectl.ts';
import type { Namespace } from '../namespace.ts';
import { waitForFirstStart, waitUntilInSync } from '../stateful-set.ts';
import { provideVolumes } from '../volumes.ts';
import { describeResource } from './definitions.ts';
import {
  certificates,
  cluster,
  describeNodePool,
  describePoolResources,
  headlessService,
  labels,
  type NodePool,
  namePods,
} from './node-pool.ts';

/**
 * Broker N has the NodePort `firstNodePort` plus N. The bootstrap service has the one after the last broker.
 */
const listeners = [
  { name: 'plain', port: 9092, protocol: 'PLAINTEXT' },
  { name: 'inside', port: 9093, protocol: 'SSL', login: 'tls' },
  { name: 'outside', port: 9094, protocol: 'SASL_SSL', login: 'scram-sha-512', firstNodePort: 30200 },
  { name: 'mutual', port: 9095, protocol: 'SSL', login: 'tls', firstNodePort: 30210 },
];
type Listener = (typeof listeners)[number];

const apiVersionsRequest = String.raw`\0\0\0\x0a\0\x12\0\0\0\0\0\x01\0\0`;
export const brokers: NodePool = {
  name: 'brokers',
  role: 'broker',
  ids: [0, 1, 2],
  ports: [9091, ...listeners.map(({ port }) => port)],
  // Strimzi asks an agent in the JVM whether the broker is running, so a frozen broker becomes unready.
  readiness: [
    `exec 3<>/dev/tcp/127.0.0.1/9092; printf '${apiVersionsRequest}' >&3; read -t 4 -N 1 -u 3`,
    // A pod becomes ready some seconds after its broker is back in the ISR.
    '[[ -e /tmp/running ]] || { : >/tmp/running; sleep 3; }',
  ].join('; '),
};
const controllers: NodePool = {
  name: 'controllers',
  role: 'controller',
  ids: [3],
  ports: [9090],
  readiness: `grep -qs ':${(9090).toString(16)} 0*:0000 0A' /proc/net/tcp /proc/net/tcp6`,
};
/** It exists only after `addSparePool`. */
export const spare: NodePool = { ...brokers, name: 'spare', ids: [4] };
const pods = [brokers, controllers].flatMap(namePods);
export const secretPrefix = 'kafka-';

export type Strimzi = Awaited<ReturnType<typeof deployStrimzi>>;

/**
 * The KafkaUsers `chaos` and `orders` have passwords, and `operator` has a certificate. Call
 * `defineResources` first.
 */
export async function deployStrimzi(namespace: Namespace, settings: Resource = {}) {
  const host = await findNodeAddress();
  const domain = `${headlessService}.${namespace.name}.svc`;
  const [clusterCa, clientsCa] = [await createAuthority('cluster-ca'), await createAuthority('clients-ca')];
  const passwords = { chaos: randomBytes(12).toString('hex'), orders: randomBytes(12).toString('hex') };
  const operator = await clientsCa.issue('operator');
  // The nodes trust the next CA from the start, which saves the first rolling update of a replacement.
  const nextCa = await createAuthority('cluster-ca v1');
  const trusted = `${clusterCa.certificate}\n${nextCa.certificate}\n`;
  const describeCertificates = async (ca: Authority): Promise<Resource[]> => {
    const files: Resource = { 'cluster-ca.crt': trusted, 'clients-ca.crt': clientsCa.certificate };
    for (const pod of [...pods, ...namePods(spare)]) {
      // Like Strimzi's certificates, they do not have the addresses of the Kubernetes nodes.
      const own = await ca.issue(`${cluster}-kafka`, [
        `${cluster}-kafka-bootstrap.${namespace.name}.svc`,
        `${pod}.${domain}`,
        `${pod}.${domain}.cluster.local`,
      ]);
      files[`${pod}.pem`] = `${own.key}\n${own.certificate}\n`;
    }
    return [
      describeSecret(`${cluster}-cluster-ca-cert`, { 'ca.crt': ca.certificate }),
      describeSecret(certificates.secret, files),
    ];
  };
  const formatOptions = [
    `--cluster-id=${randomBytes(16).toString('base64url')}`,
    ...Object.entries(passwords).map(
      ([name, password]) => `-S 'SCRAM-SHA-512=[name=${name},password=${password}]'`,
    ),
  ].join(' ');

  await provideVolumes(
    namespace.name,
    pods.map((pod) => `data-${pod}`),
  );
  await namespace.apply(
    describeKafka(namespace.name, host, clusterCa.certificate, 'authorizer.class.name' in settings),
    ...describeUser('chaos', 'scram-sha-512', { password: passwords.chaos }),
    ...describeUser('orders', 'scram-sha-512', { password: passwords.orders }),
    // Its ca.crt is the clients CA, which does not verify a broker.
    ...describeUser('operator', 'tls', {
      ...{ 'user.crt': operator.certificate, 'user.key': operator.key },
      'ca.crt': clientsCa.certificate,
    }),
    ...(await describeCertificates(clusterCa)),
    describeSecret(`${cluster}-cluster-ca`, {}),
    ...describeServices(),
    ...[controllers, brokers].flatMap((pool) => describePoolResources(pool)),
    describeNodePool(controllers, { ...configureController(domain), ...settings }, formatOptions),
    describeNodePool(brokers, { ...configureBroker(domain), ...settings }, formatOptions),
  );

  /** Of another team. */
  const access: Access = {
    bootstrapServers: brokers.ids.map((id) => `${host}:${listeners[2]!.firstNodePort! + id}`),
    tls: { ca: trusted, checksHostName: false },
    login: { mechanism: 'SCRAM-SHA-512', username: 'orders', password: passwords.orders },
  };
  const waitUntilHealthy = () => waitUntilInSync(namespace, `${cluster}-${brokers.name}`, access);
  await waitForFirstStart(namespace, pods);
  await waitUntilHealthy();
  const secrets = [...Object.values(passwords), operator.key.split('\n')[2]!];
  const addSparePool = async (): Promise<void> => {
    await provideVolumes(
      namespace.name,
      namePods(spare).map((pod) => `data-${pod}`),
    );
    await namespace.apply(
      ...exposePods(spare),
      ...describePoolResources(spare),
      describeNodePool(spare, { ...configureBroker(domain), ...settings }, formatOptions),
    );
    await waitForFirstStart(namespace, namePods(spare));
  };
  /** A pod uses its new certificate after a restart. @returns the certificate of the new CA */
  const replaceCa = async (): Promise<string> => {
    await namespace.apply(...(await describeCertificates(nextCa)));
    return nextCa.certificate;
  };
  return { access, clientsCa, passwords, secrets, waitUntilHealthy, addSparePool, replaceCa };
}

const identify = ({ name, port }: Listener) => `${name.toUpperCase()}-${port}`;

const configureController = (domain: string) => ({
  listeners: 'CONTROLPLANE-9090://0.0.0.0:9090',
  'advertised.listeners': `CONTROLPLANE-9090://$HOSTNAME.${domain}:9090`,
  'listener.security.protocol.map': 'CONTROLPLANE-9090:SSL',
  'controller.listener.names': 'CONTROLPLANE-9090',
  'controller.quorum.voters': namePods(controllers).map(
    (pod, index) => `${controllers.ids[index]}@${pod}.${domain}.cluster.local:9090`,
  ),
  'ssl.keystore.type': 'PEM',
  'ssl.keystore.location': `${certificates.folder}/$HOSTNAME.pem`,
  'ssl.truststore.type': 'PEM',
  'ssl.truststore.location': `${certificates.folder}/cluster-ca.crt`,
  'listener.name.controlplane-9090.ssl.client.auth': 'required',
  'default.replication.factor': 3,
  'min.insync.replicas': 2,
});

function configureBroker(domain: string): Resource {
  const advertise = ({ port, firstNodePort }: Listener) =>
    firstNodePort === undefined ? `$HOSTNAME.${domain}:${port}` : `$NODE_IP:$(( ${firstNodePort} + ID ))`;
  return {
    ...configureController(domain),
    listeners: [
      'REPLICATION-9091://0.0.0.0:9091',
      ...listeners.map((each) => `${identify(each)}://0.0.0.0:${each.port}`),
    ],
    'advertised.listeners': [
      `REPLICATION-9091://$HOSTNAME.${domain}:9091`,
      ...listeners.map((each) => `${identify(each)}://${advertise(each)}`),
    ],
    'listener.security.protocol.map': [
      'CONTROLPLANE-9090:SSL,REPLICATION-9091:SSL',
      ...listeners.map((each) => `${identify(each)}:${each.protocol}`),
    ],
    'inter.broker.listener.name': 'REPLICATION-9091',
    'listener.name.replication-9091.ssl.client.auth': 'required',
    'listener.name.inside-9093.ssl.client.auth': 'required',
    'listener.name.inside-9093.ssl.truststore.location': `${certificates.folder}/clients-ca.crt`,
    'listener.name.outside-9094.sasl.enabled.mechanisms': 'SCRAM-SHA-512',
    'listener.name.outside-9094.scram-sha-512.sasl.jaas.config':
      'org.apache.kafka.common.security.scram.ScramLoginModule required;',
    'listener.name.mutual-9095.ssl.client.auth': 'required',
    'listener.name.mutual-9095.ssl.truststore.location': `${certificates.folder}/clients-ca.crt`,
    // A follower that asks a new leader too early waits this long. It hits topics at random, so by default
    // their outages can differ by 1 s.
    'replica.fetch.backoff.ms': 100,
    'offsets.topic.num.partitions': 3,
    'group.initial.rebalance.delay.ms': 0,
  };
}

const describeService = (name: string, spec: Resource): Resource => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec,
});

const exposePods = (pool: NodePool): Resource[] =>
  listeners.flatMap(({ name, port, firstNodePort }) =>
    firstNodePort === undefined
      ? []
      : pool.ids.map((id, index) =>
          describeService(`${cluster}-${pool.name}-${name}-${id}`, {
            type: 'NodePort',
            selector: { 'statefulset.kubernetes.io/pod-name': namePods(pool)[index] },
            ports: [{ port, nodePort: firstNodePort + id }],
          }),
        ),
  );

/** Only the headless service has the pods that are not ready. */
function describeServices(): Resource[] {
  const ofBrokers = { ...labels, 'strimzi.io/broker-role': 'true' };
  const outside = listeners.flatMap(({ name, port, firstNodePort }) => {
    if (firstNodePort === undefined) return [];
    const ports = [{ port, nodePort: firstNodePort + brokers.ids.length }];
    return describeService(`${cluster}-kafka-${name}-bootstrap`, {
      type: 'NodePort',
      selector: ofBrokers,
      ports,
    });
  });
  return [
    describeService(headlessService, {
      ...{ clusterIP: 'None', publishNotReadyAddresses: true },
      ...{ selector: labels, ports: [{ port: 9091 }] },
    }),
    describeService(`${cluster}-kafka-bootstrap`, {
      selector: ofBrokers,
      ports: listeners.slice(0, 2).map(({ name, port }) => ({ name, port })),
    }),
    ...outside,
    ...exposePods(brokers),
  ];
}

function describeKafka(namespace: string, host: string, ca: string, hasAcls: boolean): Resource {
  const describeSpec = ({ name, port, protocol, login, firstNodePort }: Listener) => ({
    ...{ name, port, type: firstNodePort ? 'nodeport' : 'internal', tls: protocol.endsWith('SSL') },
    ...(login && { authentication: { type: login } }),
  });
  const describeStatus = ({ name, port, firstNodePort }: Listener) =>
    firstNodePort === undefined
      ? { name, bootstrapServers: `${cluster}-kafka-bootstrap.${namespace}.svc:${port}` }
      : { name, bootstrapServers: `${host}:${firstNodePort + brokers.ids.length}`, certificates: [ca] };
  return describeResource('Kafka', cluster, {
    spec: {
      kafka: {
        listeners: listeners.map(describeSpec),
        ...(hasAcls && { authorization: { type: 'simple' } }),
      },
      entityOperator: { userOperator: { secretPrefix } },
    },
    status: {
      observedGeneration: 1,
      conditions: [{ type: 'Ready', status: 'True' }],
      listeners: listeners.map(describeStatus),
    },
  });
}

const describeUser = (name: string, type: string, data: Resource) => [
  describeResource('KafkaUser', name, {
    metadata: { labels: { 'strimzi.io/cluster': cluster } },
    spec: { authentication: { type } },
    status: { secret: secretPrefix + name },
  }),
  describeSecret(secretPrefix + name, data),
];

export const describeSecret = (name: string, stringData: Resource): Resource => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name },
  stringData,
});
