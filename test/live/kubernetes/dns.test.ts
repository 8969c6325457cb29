/**
 * DNS is broken for the target, and for nobody else. bash in Kafka's own container is the independent
 * witness.
 */

import { beforeAll, expect, test } from 'vitest';
import { probeRemark } from '../../../src/drivers/attached/kubernetes/client-resolver.ts';
import { waitFor } from '../in-use/cluster/wait-for.ts';
import { moments } from '../moments.ts';
import { attach, onCluster, writeExperiment } from './attach-user.ts';
import { startJob } from './job.ts';
import { createNamespace, type Namespace } from './namespace.ts';
import { deployKafka, type Kafka, ports } from './stateful-set.ts';
import { createUser, quote } from './user.ts';

let namespace: Namespace;
let kafka: Kafka;

beforeAll(async () => {
  namespace = await createNamespace();
  kafka = await deployKafka(namespace, { firstNodePort: 30400 });
  return () => namespace[Symbol.asyncDispose]();
});

test('dns-slow-at-start passes', async () => {
  const user = createUser();
  await attach(user, namespace, kafka);
  const { status } = await user.run('run', 'dns-slow-at-start', ...onCluster, '--no-retry');
  expect(status).toBe(0);
  const { evidence, healingEvidence } = user.readRun('results').faults.find(({ kind }) => kind === 'dns')!;
  expect(Object.values(evidence)).toContain('answered');
  expect(Object.values(healingEvidence!)).toContain('answered');
});

test('dns-fails-for-clients passes in a Job, and does not blame Kafka', async () => {
  const optionalRules = ['pods', 'pods/exec', 'pods/ephemeralcontainers'].map(
    (resource) => `- {apiGroups: [""], resources: [${resource}]`,
  );
  const job = startJob(namespace, 'run', {
    ...Object.fromEntries(optionalRules.map((rule) => [`# ${rule}`, rule])),
    'run kill-leader': 'run dns-fails-for-clients --no-retry',
  });
  const { status, text } = await job.ended;
  expect(status).toBe(0);
  expect(text).toMatch(quote(probeRemark));
  // The other leaders stay reachable over open connections.
  const { partitions } = job.readRun().produce;
  expect(partitions.filter(({ longestMs }) => longestMs! > 19_000).map(({ partition }) => partition)).toEqual(
    [0],
  );
});

const canResolve = (pod: string) =>
  namespace
    .run('exec', pod, '--container=kafka', '--', 'bash', '-c', `: <>/dev/tcp/${kafka.name}/${ports.inside}`)
    .then(
      () => true,
      (error) => {
        expect(error.stderr).toContain('Temporary failure in name resolution');
        return false;
      },
    );

test('only the target loses DNS, and gets it back after a kill -9', async () => {
  const user = createUser();
  await attach(user, namespace, kafka);
  const experiment = writeExperiment(user, [
    { do: 'inject', fault: 'dns', target: { node: 'node-1' }, with: { lookups: 'fail' } },
    { do: 'wait', durationMs: 300_000 },
  ]);
  const running = user.start(['run', experiment, ...onCluster]);
  await running.says(quote(moments.warmUp));
  await waitFor('kafka-1 has no DNS', async () => !(await canResolve('kafka-1')), 1_000);
  expect(await Promise.all(kafka.pods.map(canResolve))).toEqual([true, false, true]);
  running.process.kill('SIGKILL');
  await waitFor('kafka-1 has DNS again', () => canResolve('kafka-1'), 500);
  expect((await user.run('heal')).status).toBe(0);
});
