/**
 * `watch`, and the Jobs that `attach` writes, on a look-alike of Strimzi with ACLs and a stand-in operator.
 */

import { beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { readPodCluster } from '../../../src/drivers/attached/kubernetes/attach-pods.ts';
import { findNamespace } from '../../../src/drivers/attached/kubernetes/kubectl.ts';
import { watchCluster } from '../../../src/index.ts';
import { waitingMessage } from '../../../src/jobs/watch/follow-operator.ts';
import { getOutageMs } from '../../../src/judge/numbers/fragile-topics.ts';
import { openAdmin } from '../../../src/kafka/requests/admin.ts';
import { findTopics, watchPrefix } from '../../../src/kafka/requests/own-resources.ts';
import { helperImage, jobImage } from './images.ts';
import { startJobScript } from './job.ts';
import { measureOutage } from './measure-outage.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { defineResources } from './strimzi/definitions.ts';
import { deployStrimzi, type Strimzi } from './strimzi/look-alike.ts';
import { startOperatorStandIn } from './strimzi/operator-stand-in.ts';
import { createUser, quote, type User } from './user.ts';

let namespace: Namespace;
let strimzi: Strimzi;
let asChaos: string[];

beforeAll(async () => {
  await using stack = new AsyncDisposableStack();
  stack.use(await defineResources());
  namespace = stack.use(await createNamespace());
  asChaos = ['--namespace', namespace.name, '--kafka-user', 'chaos'];
  strimzi = await deployStrimzi(namespace, {
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'super.users': 'User:CN=shop-kafka;User:CN=operator;User:chaos;User:orders',
    // It could make a broker the leader while its pod is unready, which is a real outage from outside.
    'auto.leader.rebalance.enable': false,
  });
  const kept = stack.move();
  return () => kept.disposeAsync();
});

beforeEach(() => strimzi.waitUntilHealthy());

const newClientsConnect = expect.objectContaining({ statement: 'new-clients', state: 'proved' });

/** @returns a function that runs one of the Jobs as it was written */
async function writeJobs(user: User): Promise<(kind: string) => ReturnType<User['run']>> {
  expect((await user.run('attach', '--namespace', namespace.name, '--job-image', jobImage)).status).toBe(0);
  return (kind) =>
    startJobScript(user, namespace, 'kafka-chaos-jobs/run-job.sh', `kafka-chaos-jobs/${kind}.yaml`).ended;
}

test('a correct rolling update is Go in the Job that attach writes, with every check', async () => {
  const user = createUser();
  const runJob = await writeJobs(user);
  await using operator = startOperatorStandIn(namespace, strimzi);
  const { result, truth } = await measureOutage(strimzi.access, async () => ({
    ...(await runJob('watch')),
    lagsMs: [...operator.readinessLagsMs],
  }));
  const { decision, change, wholeCluster, produce, otherTopics } = user.readRun('results');
  const [probeMs, ordersMs] = [produce.longestMs!, Math.max(0, ...otherTopics!.affected.map(getOutageMs))];
  console.log({ probeMs, ordersMs, independentMs: truth.gapMs, readinessLagsMs: result.lagsMs });
  // The watch has waited for all restarts.
  expect(result.lagsMs).toHaveLength(3);
  expect.soft(Math.max(...result.lagsMs)).toBeGreaterThan(2_000);
  expect.soft(truth).toMatchObject({ isStopped: false, lost: 0, deleted: 0 });
  expect.soft(decision).toMatchObject({ verdict: 'go', reasons: [] });
  expect.soft(change!.findings.filter(({ state }) => state === 'not-checked')).toEqual([]);
  expect.soft(change!.findings).toContainEqual(newClientsConnect);
  expect.soft(change!.notCompared).toEqual([]);
  // A pod's log may have no message of the log cleaner during the roll.
  expect.soft((wholeCluster?.unreadLogs ?? []).filter(({ gap }) => gap !== 'no-cleaner')).toEqual([]);
  expect.soft(Math.abs(probeMs - truth.gapMs)).toBeLessThanOrEqual(2_000);
  expect.soft(ordersMs).toBeLessThanOrEqual(truth.gapMs + 2_000);
  expect.soft(user.findLeaks(strimzi.secrets)).toEqual([]);
  expect(result.status).toBe(0);
});

test('the library logs in as a KafkaUser', async () => {
  await using change = await watchCluster({ namespace: namespace.name, kafkaUser: 'operator' });
  expect((await change.result()).run.change!.findings).toContainEqual(newClientsConnect);
});

test('while the reconciliation is paused: attach with an address, and heal after a killed watch', async () => {
  const patch = async (isPaused: boolean, status: unknown): Promise<void> => {
    const metadata = { annotations: { 'strimzi.io/pause-reconciliation': String(isPaused) } };
    await namespace.run(
      'patch',
      'kafka/shop',
      '--type=merge',
      '--patch',
      JSON.stringify({ metadata, status }),
    );
  };
  const { status } = await namespace.get('kafka/shop');
  onTestFinished(() => patch(false, status));
  await patch(true, { listeners: null, conditions: [{ type: 'ReconciliationPaused', status: 'True' }] });
  const user = createUser();
  expect((await user.run('attach', ...asChaos)).text).toContain('strimzi.io/pause-reconciliation');
  expect((await user.run('attach', strimzi.access.bootstrapServers[0]!, ...asChaos)).status).toBe(0);

  const killed = user.start(['watch', '--cluster', 'cluster.yaml', '--wait-for-operator', '--out', 'killed']);
  await killed.says(quote(waitingMessage));
  killed.process.kill('SIGKILL');
  await killed.ended;
  expect(user.findLeaks(strimzi.secrets)).toEqual([]);

  await using admin = openAdmin(strimzi.access, 'team');
  const listWatchTopics = async () =>
    (await findTopics(admin)).filter((name) => name.startsWith(watchPrefix));
  expect(await listWatchTopics()).not.toEqual([]);
  expect((await user.run('heal')).status).toBe(0);
  await expect.poll(listWatchTopics, { timeout: 15_000 }).toEqual([]);
  expect(user.readRun('killed').decision!.verdict).toBe('inconclusive');
});

test('attach recommends watch for an image without bash', async () => {
  await using other = await createNamespace();
  await other.run('run', 'kafka', `--image=${helperImage}`, '--port=9094', '--command', '--', '/toxiproxy');
  await other.run('wait', 'pod/kafka', '--for=condition=Ready');
  const { kubectl, namespaceUid } = await findNamespace(other.name);
  await expect(
    readPodCluster(kubectl, { namespace: other.name, namespaceUid }, strimzi.access),
  ).rejects.toThrow(/bash.*watch/);
});

test('the other Job that attach writes kills a leader', async () => {
  await using _ = startOperatorStandIn(namespace, strimzi);
  const user = createUser();
  const runJob = await writeJobs(user);
  expect((await runJob('run')).status).toBe(0);
  expect(user.readRun('results').faults).toMatchObject([{ kind: 'kill' }]);
});
