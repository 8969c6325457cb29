/** What happened in each step of the rehearsal, and which faults were injected. */

import {
  type Block,
  type Content,
  chart,
  type Shape,
  section,
  shape,
  table,
  tableSection,
} from '../../../base/document/blocks.ts';
import { formatCount, formatDuration, formatKnown, pluralize } from '../../../base/text/words.ts';
import type { Run } from '../../../judge/formats/run-json.ts';
import {
  formatBounds,
  formatUnavailability,
  type Outages,
  type Span,
} from '../../../judge/verdicts/checks/unavailability.ts';
import { migrationPhases } from '../../../model/cluster/migration.ts';
import { isSameStep } from '../checks/match-steps.ts';
import type { Rehearsal, UpgradeReport } from '../checks/rehearsal.ts';
import { phaseResults } from '../checks/step-names.ts';
import type { Step } from '../checks/steps.ts';
import { findStage, getStageKind, type Route } from '../model/stages.ts';

const stepColumns = [
  ...['', 'step', 'start', 'duration', 'writes unavailable', 'reads unavailable', 'leader changes'],
  ...['failed writes', 'slowest write', 'p99 write latency', 'max. consumer lag', 'rollback'],
];

/** Leaves out columns without any value. */
export function writeSteps({ request }: Rehearsal, report: UpgradeReport): Block {
  const { steps, outside, missing } = report;
  const hasOutside = outside.writes.spans.length + (outside.reads?.spans.length ?? 0) > 0;
  const rows = steps.map((step, i) => writeStep(step, i + 1, request));
  if (hasOutside) {
    const [writes, reads] = formatOutages(outside);
    rows.push(['', 'between or after steps', '–', '–', writes, reads, '–', '–', '–', '–', '–', '–']);
  }
  const isUsed = (_: string, column: number) => rows.some((row) => row[column] !== '–');
  const title = 'Steps of the rehearsal';
  return section(
    title,
    drawSteps(report),
    table({ title, heads: stepColumns.filter(isUsed), rows: rows.map((row) => row.filter(isUsed)) }),
    missing.length > 0 && `Not completed: ${missing.join(', ')}.`,
    '"Writes unavailable" is the longest outage of a single partition. The total is the time in which at least one partition was unavailable. Where a duration is given as a range, the true value lies within that range. An outage is attributed to the step in which it began.',
    'The test client does not retry. Where it counts a failed write, a client that retries would see a delay. The test client reads without a consumer group. A consumer group can wait longer, for example until its old session expires.',
  );
}

function writeStep(step: Step, number: number, route: Route): string[] {
  const { name, earlier, fromMs, toMs, damage, canRollBack } = step;
  const kind = getStageKind(step, route);
  const target = kind === 'migration' ? 'ZooKeeper' : (findStage(route, kind) ?? route).from;
  return [
    String(number),
    earlier === undefined ? name : `${name} (attempt ${earlier.length + 1})`,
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
export function writePhases({ steps }: UpgradeReport): Block {
  const rows = migrationPhases.flatMap((phase) => {
    const end = steps.findLast((step) => isSameStep(step, { what: 'migrate', phase }));
    return end === undefined ? [] : [[phase, phaseResults[phase], end.detail]];
  });
  return tableSection({ title: 'Phases', heads: ['phase', 'result', 'evidence'], rows });
}

/** Draws the steps and the outages on a common time axis. Positions in per cent also fit a phone. */
function drawSteps({ steps, outside }: UpgradeReport): Content {
  const first = steps[0];
  if (first === undefined) return undefined;
  const outages = [...steps.map(({ damage }) => damage), outside];
  const writes = outages.flatMap((each) => each.writes.spans);
  const reads = outages.flatMap((each) => each.reads?.spans ?? []);
  const fromMs = Math.min(first.fromMs, ...[...writes, ...reads].map((span) => span.fromMs));
  const toMs = Math.max(...[...steps, ...writes, ...reads].map((span) => span.toMs));
  const percent = (ms: number) => Math.round((ms / (toMs - fromMs)) * 10_000) / 100;
  const draw = (kind: string, { fromMs: from, toMs: to }: Span, title = '', text = ''): Shape => {
    const style = `left:${percent(from - fromMs)}%;width:${percent(to - from)}%`;
    return shape('i', { class: kind, style, ...(title && { title }) }, text);
  };
  const lanes = [
    shape(
      'div',
      { class: 'lane steps' },
      ...steps.map((step, i) => draw(`band ${step.what}`, step, step.name, `${i + 1}`)),
    ),
    shape('div', { class: 'lane' }, ...writes.map((span) => draw('block writes', span))),
    shape('div', { class: 'lane' }, ...reads.map((span) => draw('block reads', span))),
  ];
  const description = steps.map(({ name, damage }, i) => {
    const outage = formatUnavailability(damage.writes);
    return `${i + 1}: ${name}${outage === 'none' ? '' : `, writes unavailable for ${outage}`}`;
  });
  const names = { band: 'step ', 'block writes': 'writes unavailable ', 'block reads': 'reads unavailable' };
  const key = Object.entries(names).flatMap(([kind, name]) => [shape('i', { class: kind }), name]);
  const [start, end] = [fromMs, toMs].map((ms) => shape('span', {}, formatDuration(ms)));
  const strip = shape('div', { class: 'strip', role: 'img', 'aria-label': description.join('; ') }, ...lanes);
  const caption = shape('figcaption', {}, start, shape('span', { class: 'key' }, ...key), end);
  return chart(shape('figure', {}, strip, caption));
}

export function writeFaults(faults: Run['faults'], steps: readonly Step[]): Block {
  const rows = faults.map(({ kind, nodes, links, injectedAtMs, healedAtMs }) => {
    const during = steps
      .filter((step) => step.toMs > injectedAtMs && step.fromMs < (healedAtMs ?? Infinity))
      .map(({ name }) => name);
    return [
      kind,
      nodes.length > 0 ? nodes.join(', ') : pluralize(links.length, 'link'),
      formatDuration(injectedAtMs),
      healedAtMs === null ? 'never' : `after ${formatDuration(healedAtMs - injectedAtMs)}`,
      during.length > 1 ? `from the ${during[0]} to the ${during.at(-1)}` : (during[0] ?? 'no step'),
    ];
  });
  const heads = ['fault', 'target', 'start', 'healed', 'during'];
  return tableSection({ title: 'Injected faults', heads, rows });
}
