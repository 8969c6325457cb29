/**
 * A cluster that is easy to overload: TLS, SCRAM, and brokers with little processor time. Another team's
 * client uses it, too.
 */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { waitUntil } from '../../../src/base/promises.ts';
import { readClientConfig } from '../../../src/kafka/access/client-config.ts';
import { formatProperties, javaSecurity } from '../../../src/kafka/access/client-files.ts';
import { execute } from '../program.ts';
import '../../with-kafkajs-fixes.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { setScramPassword } from '../../../src/kafka/requests/scram.ts';
import { kafkajsAccess } from '../../../src/kafka/requests/security.ts';
import type { Access } from '../../../src/model/cluster/access.ts';
import { docker } from '../engine.ts';
import { brokerHost, startCountingRelay } from './counting-relay.ts';
import { startProject } from './projects.ts';
import { password, writeSecrets } from './secrets.ts';

const ports = [29092, 29093, 29094];
/** Most production certificates have RSA keys, whose handshakes cost a broker more processor time. */
const rsa = {
  name: 'RSASSA-PKCS1-v1_5',
  hash: 'SHA-256',
  modulusLength: 2_048,
  publicExponent: Uint8Array.of(1, 0, 1),
};
export const brokers = [1, 2, 3].map((id) => docker.getContainer(`shop-kafka${id}-1`));

/** @param processors for each broker */
export const limitBrokers = (processors: number) =>
  Promise.all(brokers.map((each) => each.update({ CpuPeriod: 100_000, CpuQuota: processors * 100_000 })));

export type SmallCluster = Awaited<ReturnType<typeof startSmallCluster>>;

export async function startSmallCluster() {
  await using cleanUp = new AsyncDisposableStack();
  const folder = mkdtempSync(join(tmpdir(), 'kafka-chaos-small-'));
  cleanUp.defer(() => rmSync(folder, { recursive: true, force: true }));
  const clientConfig = await writeSecrets(folder, rsa);
  const security = await readClientConfig(clientConfig, () => {});
  const relay = cleanUp.use(await startCountingRelay(ports));
  cleanUp.use(await startProject('kraft', folder, ['small']));

  // This client bypasses the relay, so it is not counted.
  const admin = cleanUp.use(
    openAdmin(
      {
        ...security,
        tls: { ...security.tls!, checksHostName: false },
        bootstrapServers: ports.map((port) => `${brokerHost}:${port}`),
      },
      'test',
    ),
  );
  const waitUntilInSync = async () => {
    const isInSync = async () => (await admin.outOfSync(3).catch(() => ['unknown'])).length === 0;
    if (!(await waitUntil(isInSync, { atMostMs: 240_000, forMs: 5_000, pollMs: 1_000 })))
      throw new Error('the replicas are not in sync');
  };
  const createTopic = async (name: string, partitions: number) => {
    await admin.createTopic({ name, partitions, replicationFactor: 3, config: {} });
    // The request for the controller went through the relay.
    await admin.close();
    await waitUntilInSync();
  };
  await waitUntilInSync();
  const login = { mechanism: 'SCRAM-SHA-512' as const, username: 'chaos', password };
  await setScramPassword(admin, login);
  await createTopic('orders', 3);
  const access = { ...security, login, bootstrapServers: ports.map((port) => `localhost:${port}`) };
  writeFileSync(clientConfig, formatProperties(javaSecurity(access)));
  const neighbour = cleanUp.use(await startNeighbour(access));

  // `attach` cannot find the containers behind the relay.
  const clusterFile = join(folder, 'cluster.yaml');
  await execute([
    'attach',
    access.bootstrapServers[0]!,
    '--client-config',
    clientConfig,
    '--out',
    clusterFile,
  ]);
  const commands = '$&\n    kill: docker kill shop-kafka$1-1\n    start: docker start shop-kafka$1-1';
  writeFileSync(clusterFile, readFileSync(clusterFile, 'utf8').replaceAll(/^ {4}id: (\d)$/gm, commands));

  const resources = cleanUp.move();
  return {
    ...{ folder, clientConfig, clusterFile, relay, neighbour, waitUntilInSync, createTopic },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}

/** Writes 20 records per second with kafkajs and acks=all, on a fixed schedule, to the same listener. */
async function startNeighbour(access: Access) {
  const producer = new Kafka({
    ...kafkajsAccess(access),
    logLevel: logLevel.NOTHING,
    connectionTimeout: 10_000,
    socketFactory: ({ port, ssl, onConnect }) =>
      connect({ ...ssl, host: brokerHost, port, servername: 'localhost' }, onConnect).setNoDelay(),
  }).producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  let writes: { sentMs: number; acknowledgedMs?: number }[] = [];
  let timer: NodeJS.Timeout | undefined;
  const send = () => {
    const write: (typeof writes)[number] = { sentMs: performance.now() };
    const messages = [{ partition: writes.push(write) % 3, value: 'order' }];
    producer.send({ topic: 'orders', messages }).then(
      () => Object.assign(write, { acknowledgedMs: performance.now() }),
      () => {},
    );
  };
  return {
    /**
     * Writes until `work` is done.
     * @returns the latencies in ms; an unacknowledged write counts with its age
     */
    async measureDuring(work: Promise<unknown>): Promise<number[]> {
      writes = [];
      timer = setInterval(send, 50);
      await work.finally(() => clearInterval(timer));
      return writes.map(({ sentMs, acknowledgedMs = performance.now() }) => acknowledgedMs - sentMs);
    },
    [Symbol.asyncDispose]: () => producer.disconnect(),
  };
}
