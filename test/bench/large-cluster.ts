/**
 * How long `watch` needs to read and compare 5,000 groups and 20,000 ACLs over a link with 30 ms of latency,
 * and a tenth of them. Then a watch has to find one deleted group and one deleted ACL.
 * `npm run bench -- large-cluster 3 zk` uses Kafka 2.8, which needs a request for each group.
 */

import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { compareDescriptions } from '../../src/jobs/watch/differences.ts';
import { computeMedianInterval } from '../../src/judge/numbers/median.ts';
import { acl, createAcls, deleteAcls } from '../../src/kafka/requests/acls.ts';
import { type Admin, openAdmin } from '../../src/kafka/requests/admin.ts';
import { sendRequest } from '../../src/kafka/requests/apis.ts';
import { commitOffsets, surveyCluster } from '../../src/kafka/requests/describe-cluster.ts';
import { sendToCoordinator } from '../../src/kafka/requests/group-offsets.ts';
import { rawProducer } from '../../src/kafka/requests/raw-producer.ts';
import { findFreePort, host, startKafka } from '../live/real-world/kafka-process.ts';
import { runWatch } from '../live/real-world/run-cli.ts';
import { startDelayingProxy } from './delaying-proxy.ts';

const groupCounts = [0, 500, 5_000];
const roundTripMs = 30;
const atMostMs = 30_000;
const topic = 'orders';
const partitions = [0, 1, 2];
const groupsAtOnce = 50;

const releases = {
  kraft: { version: '3.9.2', authorizer: 'org.apache.kafka.metadata.authorizer.StandardAuthorizer' },
  zk: { version: '2.8.2', authorizer: 'kafka.security.authorizer.AclAuthorizer' },
};

/** Four for each group. */
const listAcls = (group: string) =>
  ['app', 'admin'].flatMap((user) =>
    (['READ', 'DESCRIBE'] as const).map((operation) =>
      acl(`${user}-of-${group}`, ['ALLOW', operation], ['GROUP', group]),
    ),
  );

export async function benchLargeCluster(repeats: number, wantedMode: string | undefined): Promise<boolean> {
  const mode = wantedMode === 'zk' ? 'zk' : 'kraft';
  const { version, authorizer } = releases[mode];
  const port = await findFreePort();
  const address = `${host}:${port}`;
  await using kafka = await startKafka({
    version,
    mode,
    listeners: { DISTANT: 'PLAINTEXT' },
    advertise: (listener) => (listener === 'DISTANT' ? address : undefined),
    settings: { 'authorizer.class.name': authorizer, 'super.users': 'User:ANONYMOUS' },
  });
  using _ = await startDelayingProxy(port, kafka.brokers[0]!.ports.DISTANT!, roundTripMs);
  const access = { bootstrapServers: kafka.bootstrapServers };
  await using admin = openAdmin(access, 'bench', { requestTimeoutMs: 60_000 });
  await admin.createTopic({ name: topic, partitions: partitions.length, replicationFactor: 1, config: {} });
  // The offsets of a group that has read recent records cannot have expired.
  const producer = await rawProducer({ access, topic, clientId: 'bench', giveUpAfterMs: 10_000 });
  for (const partition of partitions)
    while ((await producer.send(partition, 'order')).outcome !== 'ok') await sleep(100);
  await producer.close();

  const rows = [];
  for (const [index, groups] of groupCounts.entries()) {
    await addGroups(admin, groupCounts[index - 1] ?? 0, groups);
    rows.push(await measureComparison(address, repeats));
  }
  console.table(rows);

  const [group, rule] = ['group-1234', listAcls('group-4321')[0]!];
  const { text, readRun } = await runWatch(kafka.folder, [address], async () => {
    await deleteAcls(admin, [rule]);
    await sendToCoordinator(admin.connections, group, (connection) =>
      sendRequest(connection, 'DeleteGroups', [group]),
    );
  });
  const { harness, phases, produce } = readRun();
  const probedUntilMs = phases.find(({ name }) => name === 'catch-up')!.atMs;
  const probedFromMs = phases.find(({ name }) => name === 'steady')!.atMs;
  const stalls = harness.stalls.filter(({ fromMs }) => fromMs > probedFromMs && fromMs < probedUntilMs);
  const longestStallMs = Math.max(0, ...stalls.map(({ fromMs, toMs }) => toMs - fromMs));
  console.log(`longest stall of the probe: ${Math.round(longestStallMs)} ms`);
  const areFound = [`group ${group} is missing`, 'READ on GROUP group-4321 (LITERAL) is missing'].every(
    (each) => text.includes(each),
  );
  return (
    areFound && longestStallMs < produce.thresholdMs && rows.every((row) => row['slowest ms'] < atMostMs)
  );
}

async function addGroups(admin: Admin, from: number, to: number): Promise<void> {
  const offsets = new Map(partitions.map((partition) => [partition, 1]));
  for (let first = from; first < to; first += groupsAtOnce) {
    const groups = Array.from({ length: groupsAtOnce }, (_, n) => `group-${first + n}`);
    await Promise.all(groups.map((group) => commitOffsets(admin, group, topic, offsets)));
    await createAcls(admin, groups.flatMap(listAcls));
  }
}

/** One comparison reads the cluster, and compares it with what was read before. */
async function measureComparison(address: string, repeats: number) {
  await using admin = openAdmin({ bootstrapServers: [address] }, 'bench');
  const before = await surveyCluster(admin);
  const stalls = monitorEventLoopDelay();
  stalls.enable();
  const timesMs: number[] = [];
  let compared = '';
  for (let round = 0; round < repeats; round++) {
    const beganMs = performance.now();
    ({ compared } = compareDescriptions(before, await surveyCluster(admin), []));
    timesMs.push(performance.now() - beganMs);
    // The monitor notices a stall with its next tick.
    await sleep(50);
  }
  stalls.disable();
  return {
    compared,
    'median ms': Math.round(computeMedianInterval(timesMs).median),
    'slowest ms': Math.round(Math.max(...timesMs)),
    'longest stall ms': Math.round(stalls.max / 1e6),
  };
}
