/** Whether the cluster was healthy, and kept its data. */

import { formatCount, formatDuration, pluralize } from '../../../base/text/words.ts';
import { type Check, type CheckResult, weighEvidence } from '../../extensions/check.ts';
import type { MeasuredRun } from '../../formats/run-json.ts';
import { anomalies, describeViolation, guarantees } from '../../numbers/guarantees.ts';
import { addTestTopic } from '../../numbers/test-records.ts';
import { listLimits } from '../objectives/limits.ts';
import { getRemedy } from './explain-doubt.ts';
import { findLongest, formatWindow } from './unavailability.ts';
import { isRecoveryJudged } from './whole-cluster/replicas.ts';

export const healthyBefore: Check = {
  id: 'healthy-before',
  title: 'Cluster healthy before the first step',
  judge(run) {
    const { phases, harness } = run;
    const noise = findLongest(harness.noiseBeforeFault);
    if (noise !== null) {
      const outage = formatWindow(noise);
      const doubt = `there was an outage of ${outage} before the first step, because the test machine was too busy`;
      const remedy = getRemedy(run, 'noise');
      return { state: 'inconclusive', finding: `outage of ${outage}`, reasons: [doubt], remedy };
    }
    const steady = phases.findIndex(({ name }) => name === 'steady');
    const next = phases[steady + 1];
    if (steady < 0 || next === undefined) return { state: 'not-checked', finding: 'not checked' };
    const watchedMs = next.atMs - phases[steady]!.atMs;
    return { state: 'held', finding: `no outage in ${formatDuration(watchedMs)}` };
  },
};

/** A lost record, and every other broken guarantee: no busy machine explains them. */
export function checkRecords(run: MeasuredRun): CheckResult {
  const { safety, verdicts } = run;
  const { acknowledged, lost } = safety;
  const id = 'test-records';
  const title = addTestTopic('No acknowledged record lost, duplicated or out of order', run);
  const limits = listLimits(run);
  const violated = verdicts.filter(({ name, outcome }) => outcome === 'failed' && !(name in anomalies));
  // A limit of the user replaces the guarantee, and has its own statement.
  const failures = violated
    .filter(({ name }) => !(name in guarantees && limits.has(`safety.${guarantees[name]!.finding}`)))
    .map(describeFinding);
  const advice =
    'Change the step that damaged the records. report.html lists them, with the times of their writes.';
  if (failures.length > 0)
    return { id, title, state: 'broken', finding: failures.join('; '), reasons: failures, advice };
  if (lost === null) {
    const doubts = ['kafka-chaos could not check whether acknowledged records were lost'];
    return { id, title, state: 'inconclusive', finding: 'unknown', reasons: doubts };
  }
  if (violated.length > 0)
    return { id, title, state: 'not-checked', finding: violated.map(describeFinding).join('; ') };
  return {
    id,
    title,
    state: 'held',
    finding: `${formatCount(lost)} of ${pluralize(acknowledged, 'record')} lost`,
  };
}

export function describeFinding({ name, count, witnesses }: MeasuredRun['verdicts'][number]): string {
  const found = count ?? witnesses.length;
  return (
    describeViolation(guarantees[name]?.finding ?? '', found) ??
    `the check ${name} had ${pluralize(found, 'finding')}`
  );
}

export const sameInventory: Check = {
  id: 'inventory',
  title: 'Topics, configurations, offsets and ACLs unchanged',
  judge({ inventory, harness }) {
    if (inventory === null) return { state: 'not-checked', finding: 'not compared' };
    const { comparisons, compared, differences } = inventory;
    const byFeatures = harness.notes.flatMap(({ inventoryChanges }) =>
      inventoryChanges === undefined
        ? []
        : `; changed by the feature upgrade: ${inventoryChanges.join('; ')}`,
    );
    const failures =
      differences === 0 ? [] : [`the metadata of the cluster changed: ${listDifferences(inventory)}`];
    return {
      // The reader has to judge what the new features change.
      ...weighEvidence(failures, [], byFeatures.length > 0 ? 'not-checked' : 'held'),
      finding: `compared ${pluralize(comparisons, 'time')}: ${failures[0] ?? compared}${byFeatures.join('')}`,
    };
  },
};

/** The first three differences, and the number of the others. */
function listDifferences({ found, differences }: NonNullable<MeasuredRun['inventory']>): string {
  const first = found.slice(0, 3).map(({ what }) => what);
  const others = differences - first.length;
  return `${first.join(', ')}${others > 0 ? ` and ${others} more` : ''}`;
}

/** With a larger difference than this, the median did not change by chance. */
const noticeablySlower = { factor: 2, ms: 10 };

/** Never fails: the reader has to judge the numbers. */
export const probeLatency: Check = {
  id: 'probe-latency',
  title: 'Write latency before and after',
  judge({ latencyMs }) {
    const { before, after } = latencyMs;
    const format = ({ p50, p99 }: typeof before) =>
      p50 === null || p99 === null ? 'unknown' : `${formatDuration(p50)} (p99 ${formatDuration(p99)})`;
    const finding = `median ${format(before)} before, ${format(after)} after`;
    const { factor, ms } = noticeablySlower;
    const isKnown = before.p50 !== null && after.p50 !== null;
    const isSlower = isKnown && after.p50! > Math.max(factor * before.p50!, before.p50! + ms);
    return {
      state: isKnown && !isSlower ? 'held' : 'not-checked',
      finding: isSlower
        ? `${finding}, measured shortly after the restarts; rehearse again, and look for the cause if writes are still slower`
        : finding,
    };
  },
};

/** The keys of the evidence are in stored files, so they cannot be reworded. */
const healthWords: Readonly<Record<string, string>> = {
  'nodes that serve': 'nodes responding',
  'all in sync': 'all replicas in sync',
  'all brokers answer': 'all brokers responding',
};

export const healthyAfter: Check = {
  id: 'healthy-after',
  title: 'Cluster healthy at the end',
  judge(run) {
    const { healed, harness } = run;
    if (healed === null) {
      const cause = harness.troubles.find(({ task }) => task === 'recovery')?.error;
      const failures = [`the cluster was not healthy at the end${cause === undefined ? '' : `: ${cause}`}`];
      const advice =
        'Read the logs of the nodes that are missing or out of sync, and change nothing else until they are back.';
      return {
        state: 'broken',
        finding: 'not healthy',
        reasons: isRecoveryJudged(run) ? [] : failures,
        advice,
      };
    }
    // The links are those of the test cluster.
    const { 'clean links': _, ...evidence } = healed.evidence;
    const facts = Object.entries(evidence).map(
      ([name, value]) => `${value === true ? '' : `${value} `}${healthWords[name] ?? name}`,
    );
    return { state: 'held', finding: facts.join(', ') || 'healthy' };
  },
};
