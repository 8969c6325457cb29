/**
 * A test must not set the kernel's clock. So it shifts what this process sees: its own time, and every
 * timestamp from the engine. Kafka's timers keep the steady clock, which also gives the true times.
 */
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import killLeader from '../../../experiments/core/kill-leader.ts';
import { prepareEnvironment } from '../../../src/drivers/docker/environment.ts';
import type { Cluster } from '../../../src/model/cluster/cluster.ts';
import type { Driver } from '../../../src/model/cluster/driver.ts';
import { convertLogLine } from '../../../src/model/cluster/local-times.ts';
import { defaultKafkaVersion, defaultSizes } from '../../../src/model/cluster/mode.ts';
import type { Entry } from '../../../src/model/history/entry.ts';
import { parseExperiment } from '../../../src/runner/experiment/experiment.ts';
import { runExperiment } from '../../../src/runner/run.ts';
import { execute, resultsFolder } from '../program.ts';

const stepMs = 400;
const stepEveryMs = 1_700;
const addSteps = (trueMs: number) => trueMs - stepMs * (Math.floor(trueMs / stepEveryMs) % 2);
const readLogTimeMs = (line: string) => Date.parse(`${line.slice(1, 24).replace(',', '.')}Z`);
const removeLogTime = (line: string) => line.slice(25);

/** @param trueTimesMs gets the true time of each log line, and of each acknowledgement of the Java client */
function withSteps(cluster: Cluster, trueTimesMs: Map<string, number>): Cluster {
  const { engine, logs, processes, javaClients } = cluster as Required<Cluster>;
  const shiftLine = (line: string) => convertLogLine(line, { getAheadMs: () => 0, toSteadyMs: addSteps });
  const shiftEvent = (line: string) => {
    if (!line.startsWith('{"timestamp"')) return line;
    const event = JSON.parse(line);
    if (event.name === 'producer_send_success')
      trueTimesMs.set(`${event.partition}@${event.offset}`, event.timestamp);
    return JSON.stringify({ ...event, timestamp: addSteps(event.timestamp) });
  };
  return {
    ...cluster,
    engine: {
      ...engine,
      async startSensor() {
        const sensor = await engine.startSensor();
        const read = () =>
          sensor.read().then((reading) => ({ ...reading, systemMs: addSteps(reading.systemMs) }));
        return { ...sensor, read };
      },
    },
    logs: {
      ...logs,
      async *follow(node, ...rest) {
        for await (const line of logs.follow(node, ...rest)) {
          trueTimesMs.set(node.name + removeLogTime(line), readLogTimeMs(line));
          yield shiftLine(line);
        }
      },
    },
    processes: {
      ...processes,
      watch: (report, signal) =>
        processes.watch(
          (change) => report({ ...change, ...(change.atMs && { atMs: addSteps(change.atMs) }) }),
          signal,
        ),
    },
    javaClients: {
      ...javaClients,
      start: (program) =>
        javaClients.start({ ...program, onLine: (line) => program.onLine(shiftEvent(line)) }),
    },
  };
}

test('a run passes while the clock steps back and forth by 400 ms, and has the times of a steady clock', async () => {
  const signal = new AbortController().signal;
  const docker = await prepareEnvironment(
    { kafkaVersion: defaultKafkaVersion, image: undefined },
    console.log,
    signal,
  );
  const trueTimesMs = new Map<string, number>();
  const driver: Driver = {
    ...docker,
    provide: async (...args) => withSteps(await docker.provide(...args), trueTimesMs),
  };
  const { now } = Date;
  Date.now = () => addSteps(now());
  onTestFinished(() => {
    Date.now = now;
  });
  const folder = resultsFolder();
  mkdirSync(folder);
  const workload = { ...killLeader.workload, applications: [{ client: 'java' }] };
  const experiment = parseExperiment({ ...killLeader, workload }, 'the test');
  const plan = { experiment, mode: 'kraft', sizes: defaultSizes, settings: {}, seed: 1, folder } as const;
  const run = await runExperiment(
    driver,
    plan,
    { progress() {}, happened() {}, show() {}, say: console.log },
    signal,
  );

  expect(run.harness.troubles).toEqual([]);
  expect(run.outcome).toBe('passed');
  const history = gunzipSync(readFileSync(join(folder, 'history.ndjson.gz')))
    .toString()
    .trim()
    .split('\n');
  const entries = history.map((line): Entry => JSON.parse(line));
  const getErrorMs = (key: string, ns: number) =>
    Math.abs(Date.parse(run.startedAt) + ns / 1e6 - trueTimesMs.get(key)!);
  const errorsMs = entries.flatMap((entry) => {
    if (entry.kind === 'node-log' && entry.what === 'fenced')
      return getErrorMs(entry.node + removeLogTime(entry.line), entry.timeNs);
    const isJavaAck = entry.kind === 'produce' && entry.process.startsWith('java') && entry.outcome === 'ok';
    return isJavaAck ? getErrorMs(`${entry.partition}@${entry.offset}`, entry.completedNs) : [];
  });
  const inexact = errorsMs.filter((ms) => ms > 5);
  const steps = entries.filter(({ kind }) => kind === 'clock-step');
  console.log(run.recovery, { times: errorsMs.length, inexact, steps: steps.length });
  expect(errorsMs.length).toBeGreaterThan(500);
  // Only a line that takes longer to arrive than the size of the step is ambiguous.
  expect(inexact.length).toBeLessThan(0.02 * errorsMs.length);
  expect(Math.max(...errorsMs)).toBeLessThanOrEqual(stepMs + 50);
  // The session lasts 9 s, and the last heartbeat was up to 2 s before the kill.
  expect(run.recovery!.detectedMs).toBeGreaterThan(6_500);
  expect(run.recovery!.detectedMs).toBeLessThanOrEqual(run.recovery!.firstAckMs!);
  expect(steps.length).toBeGreaterThan(10);

  const { status, stdout, stderr } = await execute(['check', folder]);
  expect(status, stderr + stdout).toBe(0);
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
    /the clock of .*the engine stepped \d+ times by up to 4\d0 ms/,
  );
});
