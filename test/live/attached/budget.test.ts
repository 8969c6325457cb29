/**
 * kafka-chaos stays within its budget, as counted by a relay, and gets its answer from a cluster that is easy
 * to overload.
 */
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { getOutageMs } from '../../../src/judge/numbers/fragile-topics.ts';
import { budgetLimits } from '../../../src/model/cluster/budget.ts';
import { createScenarios, fewProcessors, type Outcome } from './budget-scenarios.ts';
import { readRun } from './results.ts';
import { limitBrokers, type SmallCluster, startSmallCluster } from './small-cluster.ts';

let cluster: SmallCluster;
let scenarios: ReturnType<typeof createScenarios>;
beforeAll(async () => {
  cluster = await startSmallCluster();
  scenarios = createScenarios(cluster);
});
afterAll(() => cluster?.[Symbol.asyncDispose]());

function expectWithinBudget({ status, stdout, stderr, counts }: Outcome, expectedStatus = 0) {
  console.log(stdout, counts);
  expect(status, stderr + stdout).toBe(expectedStatus);
  for (const { connections, handshakes } of Object.values(counts)) {
    expect(connections).toBeGreaterThan(0);
    expect(connections).toBeLessThanOrEqual(budgetLimits.connections);
    expect(handshakes).toBeLessThanOrEqual(budgetLimits.handshakes);
  }
}

test('handshakes of 3 s are no outage', async () => {
  const outcome = await scenarios.watchSlowHandshakes();
  expectWithinBudget(outcome, 2);
  const { decision, produce, otherTopics, groups } = readRun(outcome.out);
  expect(decision!.verdict).toBe('no change');
  expect(produce.longestMs).toBe(0);
  for (const topic of otherTopics!.affected) {
    expect(topic).toMatchObject({ offlineMs: 0, refusedMs: 0 });
    expect(getOutageMs(topic)).toBeLessThan(500);
  }
  expect(groups.kafkajs!.ok).toBeGreaterThan(0);
});

test.each(['killLeader', 'watchRestart'] as const)('%s with little processor time', async (name) => {
  await limitBrokers(fewProcessors);
  onTestFinished(async () => void (await limitBrokers(2)));
  expectWithinBudget(await scenarios[name]());
});

test('a frozen broker and a restart, with 1,000 partitions', async () => {
  await cluster.createTopic('large', 1_000);
  expectWithinBudget(await scenarios.watchFaults('--topic', 'large', '--allow', 'unclean-stops'));
});
