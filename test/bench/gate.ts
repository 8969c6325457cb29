/**
 * How often the gate is wrong, counted on all stored setups that have three or more runs. Each case is a
 * baseline, tonight's run, and the repetitions that the gate asks for: different runs of the same setup.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { variedByChance } from '../../src/base/compatibility/names.ts';
import { table } from '../../src/base/document/blocks.ts';
import { renderMarkdown } from '../../src/base/document/markdown.ts';
import { type ComparedCell, compareFolders, listWorse } from '../../src/judge/analysis/compare/compare.ts';
import { listDurations } from '../../src/judge/analysis/compare/measures.ts';
import { keptNights } from '../../src/judge/analysis/gate/baseline.ts';
import { needsRepetition } from '../../src/judge/analysis/gate/gate.ts';
import { emptyBaseline } from '../../src/judge/analysis/gate/read-baseline.ts';
import type { Run } from '../../src/judge/formats/run-json.ts';
import type { Result, Results } from '../../src/judge/formats/suite-json.ts';
import { getIdentity, listSetup } from '../../src/judge/numbers/identity.ts';
import { getValue } from '../../src/judge/numbers/measures.ts';
import { computeMedianInterval } from '../../src/judge/numbers/median.ts';
import type { Metric } from '../../src/judge/numbers/metrics.ts';
import { getRepeatKey } from '../../src/judge/numbers/repeats.ts';
import { findSuites, readResults, removeCopies } from '../../src/judge/storage/read-results.ts';
import { filterConclusive, isTooSlowForBaseline } from '../../src/judge/verdicts/outcomes.ts';
import { listWorsenedOf } from '../../src/reports/compare/worsened.ts';
import { withValue } from '../judge/analysis/gate/worsen.ts';

const reference = join(import.meta.dirname, '../../results/reference');
/**
 * The rules were chosen with the runs before this time. Move it whenever you change them after looking at
 * runs.
 */
const rulesFixedAt = '2026-12-31T00:30';
/** Otherwise, the setup with 40 runs would take most of the time. */
const mostCasesPerRun = 6;
const wantedShare = 0.9;

interface Case {
  base: Result[];
  /** Tonight's run, and those that can serve as its repetitions. */
  later: Result[];
  /** The cases of a setup have a weight of 1 together, as in a night. */
  weight: number;
}

interface Detection {
  kind: string;
  weight: number;
  isFound: boolean;
  /** By how much two runs in a row exceed the baseline, where 1 means 50 % and 3 s. */
  excess: { unchanged: number; longer: number };
}

/** @param which `tuning` for the runs with which the rules were chosen, a folder, or else the later runs */
export async function benchGate(_repeats: number, which = 'held-out'): Promise<boolean> {
  const isFolder = existsSync(which);
  const all = findSuites(isFolder ? which : reference).flatMap((folder) =>
    filterConclusive(readResults(folder).results),
  );
  const runs = removeCopies(all).filter(
    ({ run }) => isFolder || run!.startedAt < rulesFixedAt === (which === 'tuning'),
  );
  const setups = [...Map.groupBy(runs, describeSetup).values()].filter(({ length }) => length >= 3);
  console.log(`${which}: ${setups.flat().length} of ${runs.length} runs, in ${setups.length} setups`);
  printCounts(
    'a baseline of one run',
    setups.flatMap((same) => listCases(same, 1)),
  );
  printCounts(
    `a baseline of 3 to ${keptNights} runs`,
    setups.flatMap((same) => (same.length < 5 ? [] : listCases(same, Math.min(keptNights, same.length - 2)))),
  );
  return true;
}

/** Experiments were edited over time, which shows in their faults, their workload or their expectations. */
function describeSetup(result: Result): string {
  const { workload, faults, expectations, cluster } = result.run!;
  return JSON.stringify([
    ...[getRepeatKey(result), getIdentity(result.run!), listSetup(result.run!)],
    ...[workload.probeTimeoutMs, workload.partitions, cluster.nodes.length],
    ...[faults.map(({ kind }) => kind), expectations.map(({ measure }) => measure)],
  ]);
}

const rotate = <T>(all: readonly T[], by: number): T[] => [...all.slice(by), ...all.slice(0, by)];

/** Each run is tonight's run in turn. The baseline has only calm runs, as it does if there are any. */
function listCases(runs: readonly Result[], baselineRuns: number): Case[] {
  const cases = runs.flatMap((tonight, i) => {
    const others = rotate(runs, i).slice(1);
    return others.slice(0, mostCasesPerRun).flatMap((_, by) => {
      const order = rotate(others, by);
      const base = order.slice(0, baselineRuns).filter(({ run }) => !isTooSlowForBaseline(run!));
      return base.length === 0 ? [] : { base, later: [tonight, ...order.slice(baselineRuns)] };
    });
  });
  return cases.map((each) => ({ ...each, weight: 1 / cases.length }));
}

const asSuite = (results: readonly Result[]): Results => ({
  ...emptyBaseline,
  isGated: true,
  results: results.map((result, index) => ({ ...result, index, isRepetition: index > 0 })),
});

function playNight({ base, later }: Omit<Case, 'weight'>): ComparedCell {
  const baseline = asSuite(base);
  const upTo = (count: number): Results => asSuite(later.slice(0, count));
  let count = 1;
  while (count < later.length && needsRepetition(baseline, upTo(count), later[count - 1]!)) count++;
  return compareFolders(baseline, upTo(count)).cells[0]!;
}

const lengthen = (ms: number): number => Math.max(1.5 * ms, ms + 3_000);

/** Makes one outage at a time 50 % and at least 3 s longer than it was, in all of tonight's runs. */
function listDetections({ base, later, weight }: Case): Detection[] {
  const isOverloaded = later.slice(0, 2).some(({ run }) => isTooSlowForBaseline(run!));
  return listDurations([base[0]!.run!]).flatMap((metric) => {
    const read = ({ run }: Result): number => getValue(run!, metric.measure) ?? NaN;
    const values = [...base, ...later].map(read);
    if (values.includes(NaN) || values.every((ms) => ms === 0)) return [];
    const longer = later.map((each) => ({
      ...each,
      run: withValue(each.run!, metric.measure, lengthen(read(each))),
    }));
    const { median } = computeMedianInterval(base.map(read));
    const shorterMs = Math.min(...later.slice(0, 2).map(read));
    const toExcess = (ms: number): number => (ms - median) / (lengthen(median) - median);
    return {
      kind: isOverloaded ? 'runs on an overloaded machine' : nameKind(metric, base[0]!.run!),
      weight,
      isFound: listWorse(playNight({ base, later: longer })).includes(metric.label),
      excess: { unchanged: toExcess(shorterMs), longer: toExcess(lengthen(shorterMs)) },
    };
  });
}

function nameKind(
  { measure, role, party = 'kafka' }: Metric,
  { variesByChance, experiment, mode }: Run,
): string {
  if (variesByChance ?? variedByChance(experiment)) return 'experiments with variesByChance';
  if (role !== 'outage') return role === 'error' ? 'errors' : 'recoveries';
  if (measure.startsWith('groups.')) return 'consumer groups';
  if (measure.startsWith('service.') || party === 'service') return 'the service';
  return `${party === 'kafka' ? 'Kafka' : 'producers'}, ${mode.startsWith('zk') ? 'ZooKeeper' : 'KRaft'}`;
}

const weigh = (all: readonly { weight: number }[]): number => all.reduce((sum, each) => sum + each.weight, 0);

const formatShare = <T extends { weight: number }>(all: T[], counts: (each: T) => boolean): string =>
  `${((100 * weigh(all.filter(counts))) / weigh(all)).toFixed(1)} %`;

/** The false alarms of the highest plain limit that finds the wanted share. They show the natural spread. */
function formatCostOfWantedShare(all: Detection[]): string {
  const sorted = all.toSorted((a, b) => b.excess.longer - a.excess.longer);
  let missing = wantedShare * weigh(all);
  const limit = sorted.find(({ weight }) => {
    missing -= weight;
    return missing <= 0;
  })!.excess.longer;
  return formatShare(all, ({ excess }) => excess.unchanged >= limit);
}

function printCounts(title: string, cases: readonly Case[]): void {
  if (cases.length === 0) return;
  const unchanged = cases.map((each) => ({ ...playNight(each), weight: each.weight }));
  const alarms = unchanged.filter((each) => listWorse(each).length > 0);
  console.log(`\nWith ${title}: ${Math.round(weigh(cases))} setups`);
  console.log(`Repeated without a change: ${formatShare(unchanged, ({ cell }) => cell.head.length > 1)}`);
  console.log(`False alarms: ${alarms.length} of ${cases.length} cases`);
  for (const each of alarms)
    console.log(`  ${each.cell.experiment} ${each.cell.mode}: ${listWorsenedOf(each).join('; ')}`);

  const detections = cases.flatMap(listDetections).sort((a, b) => a.kind.localeCompare(b.kind));
  const rows = Array.from(
    Map.groupBy(detections, ({ kind }) => kind).set('all', detections),
    ([kind, own]) => [
      kind,
      `${Math.round(weigh(own))}`,
      formatShare(own, ({ isFound }) => isFound),
      formatCostOfWantedShare(own),
    ],
  );
  console.log(
    renderMarkdown(table({ heads: ['outage of', 'outages', 'found', 'false alarms at 90 %'], rows })),
  );
}
