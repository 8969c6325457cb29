/**
 * Why a client or the user's application was unavailable for longer than Kafka: the breakdown that
 * `--explain` prints.
 */

import { sum } from 'd3-array';
import { formatDuration } from '../../../base/text/words.ts';
import type { RunView } from '../run-view.ts';
import { h, table } from './dom.ts';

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
    h(
      'div',
      { class: 'share', 'aria-hidden': 'true' },
      ...parts.map(({ ms, isOfClient }) => h('i', { class: kindOf(isOfClient), style: `flex-grow:${ms}` })),
    ),
    table({ title, heads: ['duration', 'spent in', 'cause'], rows }),
    h('p', conclusion),
  );
}
