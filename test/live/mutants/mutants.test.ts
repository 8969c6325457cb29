/** A cluster that is broken on purpose fails the right experiment, and passes the others. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import stopLeader from '../../../experiments/brokers/stop-leader.ts';
import minIsrRefuses from '../../../experiments/core/not-enough-replicas.ts';
import { buildImage } from '../../../src/drivers/docker/images/build.ts';
import { findKafkaImage } from '../../../src/drivers/docker/images/kafka-image.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';
import type { ExperimentInput } from '../../../src/runner/experiment/experiment.ts';
import { docker } from '../engine.ts';
import { execute, resultsFolder } from '../program.ts';

const slowStart = 'kafka-chaos-test/slow-start:3.9.2';
const files = mkdtempSync(join(tmpdir(), 'kafka-chaos-mutants-'));
afterAll(() => rmSync(files, { recursive: true }));

beforeAll(async () => {
  const ours = await findKafkaImage(docker, { version: '3.9.2', say: () => {} });
  const context = join(import.meta.dirname, 'slow-start');
  const image = { reference: slowStart, context, arguments: { OURS: ours.reference }, labels: {} };
  await buildImage(docker, image);
});

function writeExperiment(experiment: ExperimentInput): string {
  const path = join(mkdtempSync(join(files, 'copy-')), `${experiment.name}.ts`);
  writeFileSync(path, `export default ${JSON.stringify(experiment)};\n`);
  return path;
}

function withMinIsrOne(experiment: ExperimentInput): string {
  const topic = { ...experiment.topic, config: { ...experiment.topic?.config, 'min.insync.replicas': '1' } };
  return writeExperiment({ ...experiment, topic });
}

/** The built-in limits leave out the start of a node, because it depends on the machine. */
const timedStop = writeExperiment({
  ...stopLeader,
  expectations: [
    ...stopLeader.expectations,
    { name: 'every replica is in sync again', measure: 'recovery.fullIsrMs', atMost: 30_000 },
  ],
});

test.each([
  {
    mutant: 'a Kafka that takes 40 s longer to start',
    run: [timedStop, 'partition-leader-from-followers', '--image', slowStart, '--kafka', '3.9.2'],
    outcomes: { 'stop-leader': 'failed', 'partition-leader-from-followers': 'passed' },
  },
  {
    mutant: 'min.insync.replicas=1',
    run: [withMinIsrOne(minIsrRefuses), withMinIsrOne(stopLeader)],
    outcomes: { 'not-enough-replicas': 'failed', 'stop-leader': 'passed' },
  },
  {
    mutant: 'a producer with acks=1',
    // Not stop-leader: a leader that shuts down can lose records that only it has, and did so in one run.
    run: ['kill-follower', 'kill-controller', '--acks', '1'],
    outcomes: { 'kill-follower': 'failed', 'kill-controller': 'passed' },
  },
])('$mutant fails the experiment that looks there, and no other', async ({ run, outcomes }) => {
  const out = resultsFolder();
  const { status, stdout, stderr } = await execute(['run', ...run, '--mode', 'kraft', '--out', out]);
  const { results } = readResults(out);
  const found = Object.fromEntries(results.map(({ experiment, outcome }) => [experiment, outcome]));
  expect(found, stderr + stdout).toEqual(outcomes);
  expect(status).toBe(1);
});
