/** The experiments that remove pods, on a cluster that another team writes to. */
import { beforeAll, expect, test } from 'vitest';
import { attach, onCluster } from './attach-user.ts';
import { kubectl } from './kubectl.ts';
import { measureOutage } from './measure-outage.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { deployKafka, type Kafka } from './stateful-set.ts';
import { createUser } from './user.ts';

let namespace: Namespace;
let kafka: Kafka;

beforeAll(async () => {
  namespace = await createNamespace();
  kafka = await deployKafka(namespace, {
    firstNodePort: 30500,
    // With the default of 30 s, brokers keep connecting to the addresses of old pods
    // (docs/findings/kubernetes.md).
    changePod(spec) {
      spec.containers[0].env = [{ name: 'JAVA_TOOL_OPTIONS', value: '-Dsun.net.inetaddr.ttl=1' }];
    },
  });
  return () => namespace[Symbol.asyncDispose]();
});

const listUids = async () => (await namespace.list('pods')).map(({ metadata }) => metadata.uid);

async function runExperiment(experiment: string, ...options: string[]) {
  await kafka.waitUntilHealthy();
  const user = createUser();
  const before = await listUids();
  const { result, truth } = await measureOutage(kafka, async () => {
    await attach(user, namespace, kafka, ...options);
    return await user.run('run', experiment, ...onCluster, '--no-retry');
  });
  const run = user.readRun('results');
  expect(run.healed).not.toBeNull();
  expect(run.safety).toMatchObject({ lost: 0 });
  expect(truth).toMatchObject({ isStopped: false, lost: 0 });
  const replaced = (await listUids()).filter((uid) => !before.includes(uid)).length;
  return { ...result, run, replaced };
}

test('pod-deleted replaces one pod, and passes', async () => {
  expect(await runExperiment('pod-deleted')).toMatchObject({ status: 0, replaced: 1 });
});

test('all-pods-deleted says that clients behind NodePorts were not tested with new addresses', async () => {
  const { status, replaced, text } = await runExperiment('all-pods-deleted');
  expect({ status, replaced }).toEqual({ status: 0, replaced: 3 });
  expect(text).toContain('the clients of this run do not use the DNS names of the pods');
});

test('roll-when-in-sync never has too few replicas in sync', async () => {
  const { run, replaced } = await runExperiment('roll-when-in-sync');
  expect(replaced).toBe(3);
  expect(run.errors.NOT_ENOUGH_REPLICAS).toBeUndefined();
});

// With a TCP readiness probe, the verdicts of the next two depend on how fast a broker catches up.
test('roll-when-ready replaces every pod', async () => {
  expect(await runExperiment('roll-when-ready')).toMatchObject({ replaced: 3 });
});

test('pods-evicted has to wait for the disruption budget', async () => {
  const { run, replaced } = await runExperiment('pods-evicted');
  expect(replaced).toBe(3);
  const refusals = Object.entries(run.faults[0]!.evidence).filter(([name]) => name.includes('refusals'));
  expect(refusals.filter(([, count]) => count !== 0)).toHaveLength(2);
});

test('node-drained needs --allow-drain, names the other applications, and uncordons the node', async () => {
  const user = createUser();
  await attach(user, namespace, kafka);
  const refused = await user.run('run', 'node-drained', ...onCluster);
  expect(refused).toMatchObject({ status: 64, text: expect.stringContaining('--allow-drain') });

  const { status, text } = await runExperiment('node-drained', '--allow-drain');
  expect(text).toContain('evicts the pods of ALL applications on that node');
  expect(status).toBe(0);
  expect((await kubectl.list('nodes')).filter(({ spec }) => spec.unschedulable)).toEqual([]);
});
