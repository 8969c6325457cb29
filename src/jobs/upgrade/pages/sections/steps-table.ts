/** What happened in each step of the rehearsal. */

import type { Table } from '../../../../base/text/table.ts';
import { formatCount, formatDuration, formatKnown } from '../../../../base/text/words.ts';
import {
  formatBounds,
  formatUnavailability,
  type Outages,
} from '../../../../judge/verdicts/checks/unavailability.ts';
import { migrationPhases } from '../../../../model/cluster/migration.ts';
import { isSameStep } from '../../checks/match-steps.ts';
import type { Rehearsal, UpgradeReport } from '../../checks/rehearsal.ts';
import { phaseResults } from '../../checks/step-names.ts';
import type { Step } from '../../checks/steps.ts';
import { findStage, getStageKind, type Route } from '../../model/stages.ts';

export const stepsTitle = 'Steps of the rehearsal';

const stepColumns = [
  ...['', 'step', 'start', 'duration', 'writes unavailable', 'reads unavailable', 'leader changes'],
  ...['failed writes', 'slowest write', 'p99 write latency', 'max. consumer lag', 'rollback'],
];

/** Leaves out columns without any value. */
export function writeSteps({ request }: Rehearsal, report: UpgradeReport): Table {
  const { steps, outside, missing } = report;
  const hasOutside = outside.writes.spans.length + (outside.reads?.spans.length ?? 0) > 0;
  const rows = steps.map((step, i) => writeStep(step, i + 1, request));
  if (hasOutside) {
    const [writes, reads] = formatOutages(outside);
    rows.push(['', 'between or after steps', '–', '–', writes, reads, '–', '–', '–', '–', '–', '–']);
  }
  const isUsed = (_: string, column: number) => rows.some((row) => row[column] !== '–');
  return {
    title: stepsTitle,
    heads: stepColumns.filter(isUsed),
    rows: rows.map((row) => row.filter(isUsed)),
    notes: [
      ...(missing.length === 0 ? [] : [`Not completed: ${missing.join(', ')}.`]),
      '"Writes unavailable" is the longest outage of a single partition. The total is the time in which at least one partition was unavailable. Where a duration is given as a range, the true value lies within that range. An outage is attributed to the step in which it began.',
      'The test client does not retry. Where it counts a failed write, a client that retries would see a delay. The test client reads without a consumer group. A consumer group can wait longer, for example until its old session expires.',
    ],
  };
}

function writeStep(step: Step, number: number, route: Route): string[] {
  const { name, fromMs, toMs, damage, canRollBack } = step;
  const kind = getStageKind(step, route);
  const target = kind === 'migration' ? 'ZooKeeper' : (findStage(route, kind) ?? route).from;
  return [
    String(number),
    name,
    formatDuration(fromMs),
    formatDuration(toMs - fromMs),
    ...formatOutages(damage),
    formatKnown(damage.leaderChanges, formatCount, '–'),
    formatKnown(damage.errors, (errors) => formatBounds(errors, formatCount), '–'),
    formatKnown(damage.slowestMs, (slowest) => formatBounds(slowest, formatDuration), '–'),
    formatKnown(damage.p99Ms, formatDuration, '–'),
    formatKnown(damage.maxLag, (lag) => formatBounds(lag, formatCount), '–'),
    canRollBack ? `to ${target}` : 'impossible',
  ];
}

function formatOutages({ writes, reads }: Outages): [string, string] {
  return [formatUnavailability(writes), formatKnown(reads, formatUnavailability, '–')];
}

/** Of a phase that was executed twice, the second time counts. */
export function writePhases({ steps }: UpgradeReport): Table[] {
  const rows = migrationPhases.flatMap((phase) => {
    const end = steps.findLast((step) => isSameStep(step, { what: 'migrate', phase }));
    return end === undefined ? [] : [[phase, phaseResults[phase], end.detail]];
  });
  const heads = ['phase', 'result', 'evidence'];
  return rows.length === 0 ? [] : [{ title: 'Phases', heads, rows }];
}
