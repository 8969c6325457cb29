/** The steps after a fault, as a staircase: each step begins where the previous step ended. */

import { sum } from 'd3-array';
import { formatDuration } from '../../../base/text/words.ts';
import { findMilestones, nameElection } from '../../run/milestones.ts';
import { listRecoverySteps } from '../../run/names.ts';
import type { PageRun } from '../page-data.ts';
import type { RunView } from '../run-view.ts';
import { h, table } from './dom.ts';
import { percent, shareBar } from './outage-bars.ts';

/** "after 13.4 s"; "not observed", or "–" if the step was not necessary. */
export function recoveryText(run: PageRun, step: keyof PageRun['recovery']): string {
  const ms = findMilestones(run)[step];
  if (ms === undefined) return '–';
  if (ms !== null) return `after ${formatDuration(ms)}`;
  // It may have caught up later: the step needs three calm seconds.
  return step === 'lagDrainedMs' ? 'not confirmed before the run ended' : 'not observed';
}

export function recoveryStairs(run: PageRun): HTMLElement {
  const [milestones, recoverySteps] = [findMilestones(run), listRecoverySteps(nameElection([run]))];
  const scaleMs = Math.max(1, ...Object.values(milestones).map((ms) => ms ?? 0));

  const row = (kind: string, name: string, ...cells: HTMLElement[]) =>
    h('tr', { class: kind }, h('th', { scope: 'row' }, name), ...cells);
  const completed = recoverySteps
    .flatMap(([step, name]) => (typeof milestones[step] === 'number' ? { name, ms: milestones[step] } : []))
    .toSorted((a, b) => a.ms - b.ms)
    .map(({ name, ms }, index, steps) => {
      const previousMs = steps[index - 1]?.ms ?? 0;
      const bar = h('i', {
        style: `left:${percent(previousMs, scaleMs)};width:${percent(ms - previousMs, scaleMs)}`,
      });
      return row(
        '',
        name,
        h('td', { class: 'number' }, `after ${formatDuration(ms)}`),
        h('td', { class: 'number later' }, `+ ${formatDuration(ms - previousMs)}`),
        h('td', { class: 'stair' }, bar),
      );
    });
  const missed = recoverySteps
    .filter(([step]) => typeof milestones[step] !== 'number')
    .map(([step, name]) => row('missed', name, h('td', { colspan: '3' }, recoveryText(run, step))));
  const caption = h('caption', { class: 'unseen' }, 'steps after the fault, measured from its start');
  return h('div', { class: 'stairs' }, h('table', caption, h('tbody', ...completed, ...missed)));
}

/**
 * Why a client or the user's application was unavailable for longer than Kafka: the breakdown that
 * `--explain` prints.
 */
export function delayBreakdown(delay: RunView['delays'][number]): HTMLElement {
  const { client, parts, conclusion } = delay;
  // Very short parts are left out, so their sum can differ from the outage in the timeline.
  const totalMs = delay.toMs === null ? sum(parts, ({ ms }) => ms) : delay.toMs - delay.fromMs;
  const kindOf = (isOfClient: boolean) => (isOfClient ? 'of-client' : 'of-kafka');
  const rows = parts.map(({ ms, text, isOfClient }) => [
    formatDuration(ms),
    h('span', h('i', { class: `swatch ${kindOf(isOfClient)}` }), isOfClient ? 'client' : 'Kafka'),
    text,
  ]);
  const kind = { writes: 'write outage', reads: 'read outage', serves: 'outage' }[delay.does];
  const title = `Why the longest ${kind} of ${client} lasted ${delay.toMs === null ? 'at least ' : ''}${formatDuration(totalMs)}`;
  return h(
    'div',
    { class: 'breakdown' },
    h('h3', title),
    shareBar(parts.map(({ ms, isOfClient }) => ({ kind: kindOf(isOfClient), size: ms }))),
    table({ title, heads: ['duration', 'spent in', 'cause'], rows }),
    h('p', conclusion),
  );
}
