/**
 * The observers of a watch on 50,000 partitions. No machine of this size runs such a cluster, so its broker
 * is a mock.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { formatRows } from '../../../src/base/document/terminal.ts';
import { measureChange } from '../../../src/jobs/watch/measure.ts';
import { collectEvidence } from '../../../src/jobs/watch/observers/index.ts';
import { describeYourTopics } from '../../../src/jobs/watch/pages/summary.ts';
import type { WatchPlan } from '../../../src/jobs/watch/plan.ts';
import { runChecks } from '../../../src/judge/extensions/check.ts';
import { exactResolutionMs } from '../../../src/judge/numbers/fragile-topics.ts';
import { withinLimits } from '../../../src/judge/verdicts/checks/objectives.ts';
import { replicatedTopics } from '../../../src/judge/verdicts/checks/topics.ts';
import { decide } from '../../../src/judge/verdicts/decide-run.ts';
import { createEmit, startClock } from '../../../src/model/history/clock.ts';
import { combineFolds } from '../../../src/model/history/measures/fold.ts';
import { measureOtherTopics } from '../../../src/model/history/measures/other-topics.ts';
import { literalRun } from '../../judge/literal-results.ts';
import { offer, startLargeCluster } from './large-cluster.ts';

test('A12: one topic of 500 has no leaders for 15 s, and no broker leaves', async () => {
  using cluster = await startLargeCluster();
  const addresses = [cluster.address];
  const plan = {
    cluster: { release: '3.9', brokers: [{ id: 1 }], addresses, offer },
    topic: { name: 'kafka-chaos-watch-1', isNew: false },
    experiment: { workload: { intervalMs: 100 }, healAtMostMs: 10_000 },
    allowed: [],
    visible: { allTopics: true, allGroups: true },
  } as unknown as WatchPlan;
  const clock = startClock();
  const measures = combineFolds({ change: measureChange(), otherTopics: measureOtherTopics() });
  const emit = createEmit(clock, measures.add);
  const { signal } = new AbortController();
  await using witness = await collectEvidence(plan, { bootstrapServers: addresses }, { clock, emit, signal });

  emit({ kind: 'change-began', command: null, maxOutageMs: 10_000, allowed: [] });
  await sleep(7_000);
  cluster.state.offlineTopic = 'topic-7';
  await sleep(15_000);
  cluster.state.offlineTopic = '';
  await sleep(6_000);
  await witness.conclude(true, () => {});

  const { change, otherTopics } = measures.result();
  const run = literalRun({ otherTopics, change: { ...change!, maxOutageMs: 10_000 } }, 0);
  const { verdict, reasons } = decide(runChecks([withinLimits, replicatedTopics], run));
  const rows = formatRows(describeYourTopics({ change, otherTopics }));
  console.log(`${verdict}: ${reasons}\n${rows}`);
  const [affected, ...others] = otherTopics!.affected;
  expect({ topic: affected?.topic, others }).toEqual({ topic: 'topic-7', others: [] });
  expect(Math.abs(affected!.outageMs! - 15_000)).toBeLessThanOrEqual(change!.resolutionMs!);
  expect(verdict).not.toBe('go');
  expect(change!.resolutionMs).toBeGreaterThan(exactResolutionMs);
});
