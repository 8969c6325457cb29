/**
 * A stand-in for Strimzi's operators, which runs in the process of the test. It rolls the brokers, replaces
 * the key of the cluster CA, reconciles edits, and creates the certificate and the ACLs of a new KafkaUser.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  AclOperationTypes,
  AclPermissionTypes,
  AclResourceTypes,
  Kafka,
  logLevel,
  ResourcePatternTypes,
} from 'kafkajs';
import '../../../with-kafkajs-fixes.ts';
import { openAdmin } from '../../../../src/kafka/requests/admin.ts';
import { waitFor } from '../../in-use/cluster/wait-for.ts';
import type { Resource } from '../kubectl.ts';
import type { Namespace } from '../namespace.ts';
import { describeSecret, type Strimzi, secretPrefix } from './look-alike.ts';
import { reconcileSpecs, writeStatus } from './reconcile-specs.ts';

const rollAnnotation = 'strimzi.io/manual-rolling-update';
const brokerSet = 'strimzipodset/shop-brokers';
export const replaceAnnotation = 'strimzi.io/force-replace';
export const caKey = 'secret/shop-cluster-ca';
const reconcilesEveryMs = 5_000;

export interface OperatorStandIn extends AsyncDisposable {
  /** For each pod that it has restarted, how long the pod was unready although its broker was in sync. */
  readinessLagsMs: number[];
}

export function startOperatorStandIn(namespace: Namespace, strimzi: Strimzi): OperatorStandIn {
  const readinessLagsMs: number[] = [];
  let isStopped = false;
  const reconcile = async (): Promise<void> => {
    for (; !isStopped; await sleep(reconcilesEveryMs)) {
      for (const user of await namespace.list('kafkausers'))
        if (user.status === undefined) await createUser(namespace, strimzi, user);
      await reconcileSpecs(namespace, strimzi);
      const newCa = await replaceCaIfAsked(namespace, strimzi);
      const { metadata, spec } = await namespace.get(brokerSet);
      if (metadata.annotations?.[rollAnnotation] !== 'true') continue;
      for (const [id, pod] of spec.pods.entries())
        readinessLagsMs.push(await restartBroker(namespace, strimzi, pod.metadata.name, id));
      if (newCa !== undefined) await publishCa(namespace, newCa);
      await namespace.run('annotate', brokerSet, `${rollAnnotation}-`);
    }
  };
  const running = reconcile();
  running.catch(console.error);
  return {
    readinessLagsMs,
    [Symbol.asyncDispose]() {
      isStopped = true;
      return running;
    },
  };
}

/** @returns the certificate of the new CA, after it has requested a rolling update */
async function replaceCaIfAsked(namespace: Namespace, { replaceCa }: Strimzi): Promise<string | undefined> {
  if ((await namespace.get(caKey)).metadata.annotations?.[replaceAnnotation] !== 'true') return undefined;
  await namespace.run('annotate', caKey, `${replaceAnnotation}-`);
  await namespace.run('annotate', brokerSet, `${rollAnnotation}=true`);
  return await replaceCa();
}

/** The status is written last, when all brokers already have their new certificates. */
async function publishCa(namespace: Namespace, ca: string): Promise<void> {
  const kafka = await namespace.get('kafka/shop');
  const listeners = kafka.status.listeners.map((each: Resource) =>
    each.certificates ? { ...each, certificates: [ca] } : each,
  );
  await writeStatus(namespace, kafka, { listeners });
}

/** Returns as soon as the broker is in sync and its pod is ready, with the time between the two. */
async function restartBroker(
  namespace: Namespace,
  { access }: Strimzi,
  pod: string,
  id: number,
): Promise<number> {
  const all = access.bootstrapServers;
  await using admin = openAdmin({ ...access, bootstrapServers: all.toSpliced(id, 1) }, 'operator-stand-in');
  await namespace.run('delete', 'pod', pod);
  await waitFor(`${pod} is in sync`, async () => (await admin.outOfSync(all.length)).length === 0, 250);
  const inSyncMs = performance.now();
  await namespace.run('wait', `pod/${pod}`, '--for=condition=Ready', '--timeout=120s');
  return Math.round(performance.now() - inSyncMs);
}

async function createUser(
  namespace: Namespace,
  { access, clientsCa }: Strimzi,
  { metadata: { name }, spec }: Resource,
): Promise<void> {
  const admin = new Kafka({
    brokers: [...access.bootstrapServers],
    ssl: { ca: access.tls!.ca, checkServerIdentity: () => undefined },
    sasl: { ...access.login!, mechanism: 'scram-sha-512' },
    logLevel: logLevel.NOTHING,
  }).admin();
  const lookUp = (constants: Resource, word: string): number =>
    constants[word.replaceAll(/\B[A-Z]/g, '_$&').toUpperCase()];
  const acl = spec.authorization.acls.flatMap(({ resource, operations }: Resource) =>
    operations.map((operation: string) => ({
      resourceType: lookUp(AclResourceTypes, resource.type),
      resourceName: resource.name ?? 'kafka-cluster',
      resourcePatternType: ResourcePatternTypes[resource.patternType === 'prefix' ? 'PREFIXED' : 'LITERAL'],
      principal: `User:CN=${name}`,
      host: '*',
      operation: lookUp(AclOperationTypes, operation),
      permissionType: AclPermissionTypes.ALLOW,
    })),
  );
  await admin.connect();
  await admin.createAcls({ acl }).finally(() => admin.disconnect());
  const { certificate, key } = await clientsCa.issue(name);
  const secret = secretPrefix + name;
  await namespace.apply(describeSecret(secret, { 'user.crt': certificate, 'user.key': key }));
  const status = { secret, conditions: [{ type: 'Ready', status: 'True' }] };
  await namespace.run('patch', `kafkauser/${name}`, '--type=merge', '--patch', JSON.stringify({ status }));
}
