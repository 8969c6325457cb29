/** A load balancer forgets idle connections. Needs a JDK and Maven. */
import { expect, test } from 'vitest';
import experiment from '../../../experiments/clients/idle-connections-forgotten.ts';
import { runExperiments } from '../../../src/index.ts';
import type { ExperimentInput } from '../../../src/runner/experiment/experiment.ts';
import { resultsFolder } from '../program.ts';

/** Shorter than the idle time of the fault, because an idle Java producer wakes up only this often. */
const requestTimeoutMs = 4_000;

async function measureJavaOutageMs(settings: Record<string, string>): Promise<number | null> {
  const clientSettings = { 'request.timeout.ms': String(requestTimeoutMs), ...settings };
  const shortened: ExperimentInput = {
    ...experiment,
    workload: { ...experiment.workload, clientSettings },
    method: experiment.method.map((step) =>
      step.do === 'await-clients' ? { ...step, atMostMs: 16_000 } : step,
    ),
  };
  const [result] = await runExperiments([shortened], { kafka: '3.9.2', retry: false, out: resultsFolder() });
  expect(result).toMatchObject({ outcome: 'passed', reason: '' });
  return result!.run!.clients['java-local']!.produce.longestMs;
}

test('a producer waits for its request timeout, and then a new connection works', async () => {
  const outageMs = await measureJavaOutageMs({});
  expect(outageMs).toBeGreaterThanOrEqual(requestTimeoutMs);
  // The bootstrap connection is forgotten too, so it can take several timeouts, but not until the healing.
  expect(outageMs).toBeLessThan(16_000);
});

test('connections.max.idle.ms prevents that', async () => {
  expect(await measureJavaOutageMs({ 'connections.max.idle.ms': '1000' })).toBeLessThan(requestTimeoutMs);
});
