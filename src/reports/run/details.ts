import { labelRows, type Row } from '../../base/document/blocks.ts';
import { formatCount, formatCounts, formatDuration } from '../../base/text/words.ts';
import { getCircumstances } from '../../judge/extensions/job.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { type Activity, getAvailability, listActivities } from '../../judge/numbers/activities.ts';
import { nameExpectation, nameRecords } from '../../judge/numbers/test-records.ts';
import { findLongestOutage } from '../../judge/verdicts/checks/unavailability.ts';
import { describeBudget } from './budget.ts';
import {
  describeAction,
  describeChanges,
  describeFirstLoss,
  describeServerLoad,
  describeStalls,
  describeTrial,
} from './describe.ts';
import { nameTargets } from './names.ts';
import { describeMilestones, nameMilestones } from './recovery.ts';
import { describeRecords } from './summary.ts';

/** Everything about a run that its summary leaves out. */
export function detailRun(run: Run): Row[] {
  const { actions, faults, trials, produce, errors, predicted, healed, expectations } = run;
  const rows: [label: string, texts: readonly string[]][] = [
    ['Action', actions.map(describeAction)],
    ['Evidence', faults.map(describeEvidence)],
    ['Healed', healed === null ? [] : [formatEvidence(healed.evidence)]],
    ['Check', (trials?.tried ?? []).map(describeTrial)],
    ['Servers', describeServerLoad(run)],
    ['Outage bounds', listActivities([run]).flatMap((activity) => describeBounds(run, activity))],
    [nameMilestones(run), describeMilestones(run, true)],
    ['Elections', describeChanges(run)],
    [
      'Write attempts',
      [
        `of the probe, after the warm-up: ${formatCount(produce.ok)} succeeded, ${formatCount(produce.fail)} rejected, ${formatCount(produce.unknown)} with unknown outcome`,
        `errors: ${formatCounts(errors)}`,
      ],
    ],
    [nameRecords([run]), [describeRecords(run, true), ...describeFirstLoss(run)]],
    [
      'Expected',
      predicted === null ? [] : [`at most ${formatDuration(predicted.atMostMs)}: ${predicted.because}`],
    ],
    ['Passed', expectations.flatMap((each) => (each.outcome === 'passed' ? nameExpectation(each, run) : []))],
    ['Budget used', getCircumstances(run).isUsersCluster ? [] : describeBudget(run)],
    ['Test machine', describeStalls(run)],
    ['Note', run.harness.notes.flatMap(({ what, qualifiesFault }) => (qualifiesFault ? [] : what))],
  ];
  return rows.flatMap(([label, texts]) => labelRows(label, texts));
}

/** "kill: …", or one of several faults: "fault 2, kill broker-1: …". */
function describeEvidence(fault: Run['faults'][number], index: number, all: Run['faults']): string {
  const name =
    all.length === 1 ? fault.kind : `fault ${index + 1}, ${fault.kind} ${nameTargets(fault)}`.trim();
  return `${name}: ${formatEvidence(fault.evidence)}`;
}

/** "broker-2 exitCode 137, partitions led 1". Links with the same evidence are counted. */
function formatEvidence(evidence: Run['faults'][number]['evidence']): string {
  const facts = Object.entries(evidence);
  const [links, others] = [
    facts.filter(([name]) => name.includes('->')),
    facts.filter(([name]) => !name.includes('->')),
  ];
  const sameLinks = [...Map.groupBy(links, ([, value]) => value)].map(([value, same]) => [
    same.length === 1 ? same[0]![0] : `${same.length} links`,
    value,
  ]);
  return [...others, ...sameLinks].map(([name, value]) => `${name} ${value}`).join(', ');
}

/** "writes 8.5 s to 8.7 s": the longest outage was at least and at most this long. */
function describeBounds(run: Run, activity: Activity): string[] {
  const longest = findLongestOutage(getAvailability(run, activity)!);
  if (longest === null) return [];
  if (longest.ongoing)
    return [
      `${activity}: at least ${formatDuration(longest.atMostMs)}, still unavailable when the run ended`,
    ];
  return [
    `${activity}: at least ${formatDuration(longest.atLeastMs)}, at most ${formatDuration(longest.atMostMs)}`,
  ];
}
