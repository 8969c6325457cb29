/** How run-job.sh ends when things go wrong. These tests need no Kafka. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { startJob } from './job.ts';
import { kubectl } from './kubectl.ts';
import { createNamespace, type Namespace } from './namespace.ts';

let namespace: Namespace;

beforeAll(async () => {
  namespace = await createNamespace();
  await kubectl.run('label', 'namespace', namespace.name, 'pod-security.kubernetes.io/enforce=restricted');
  return () => namespace[Symbol.asyncDispose]();
});

/** Runs a shell script in place of kafka-chaos. */
const startScript = (script: string) =>
  startJob(namespace, 'run', { 'kafka-chaos attach': `${script}\n              kafka-chaos attach` });

test.each(['run', 'watch'] as const)(
  '%s starts under the level "restricted", and fails without Kafka',
  async (kind) => {
    const { status, text, results } = await startJob(namespace, kind, { 'kafka:9092': '127.0.0.1:9092' })
      .ended;
    expect(text).toContain('127.0.0.1:9092');
    expect({ status, results }).toEqual({ status: 2, results: undefined });
    expect(await namespace.list('jobs,pods')).toEqual([]);
  },
);

test('the results and the exit status of a failed command arrive', async () => {
  const { status, results } = await startScript('mkdir results; echo lost >results/report.md; exit 7').ended;
  expect(status).toBe(7);
  expect(readFileSync(join(results!, 'report.md'), 'utf8')).toBe('lost\n');
});

test('an image that cannot be pulled is named', async () => {
  const { status, text } = await startJob(namespace, 'run', {}, '127.0.0.1:1/missing:1').ended;
  expect(text).toContain('127.0.0.1:1/missing:1');
  expect(status).toBe(2);
  expect(await namespace.list('jobs,pods')).toEqual([]);
});

test('a pod that Kubernetes refuses is explained', async () => {
  const { status, text } = await startJob(namespace, 'run', { 'runAsNonRoot: true': 'runAsUser: 0' }).ended;
  expect(text).toContain('violates PodSecurity');
  expect(status).toBe(2);
});

test('a second Job is refused, and after Ctrl-C the first one can finish its report', async () => {
  const finish = 'sleep 2; mkdir results; echo healed | tee results/report.md; exit 2';
  const job = startScript(`trap '${finish}' TERM; echo running; sleep 600 & wait`);
  await job.says(/running/);
  const second = await startScript('exit 0').ended;
  expect(second).toMatchObject({ status: 2, text: expect.stringContaining(`delete job ${job.name}`) });

  job.pressCtrlC();
  const { status, text, results } = await job.ended;
  expect(text).toContain('healed');
  expect(status).toBe(2);
  expect(readFileSync(join(results!, 'report.md'), 'utf8')).toBe('healed\n');
  expect(await namespace.list('jobs,pods')).toEqual([]);
});

test('a pod that disappears is no verdict', async () => {
  const job = startScript(`trap '' TERM; echo running; sleep 600`);
  await job.says(/running/);
  await namespace.run('delete', 'pods', '--all', '--force', '--grace-period=0');
  expect(await job.ended).toMatchObject({
    status: 2,
    results: undefined,
    text: expect.stringContaining('docs/guides/kubernetes.md'),
  });
});
