/** The rows of the timeline for the user's own service. */

import type { LabelledPeriod, MarkLane, ServiceLane } from '../../../judge/extensions/view.ts';
import type { Timeline } from '../../../judge/formats/timeline-json.ts';
import type { Span } from '../../../judge/verdicts/checks/unavailability.ts';
import { colour, drawState, type Pen, textWriter } from './canvas.ts';
import { type EventRow, steadyMs } from './event-rows.ts';

const isWithin = (ms: number, { fromMs, toMs }: Span) => fromMs <= ms && ms <= toMs;

const byLength = (a: Span, b: Span) => b.toMs - b.fromMs - (a.toMs - a.fromMs);

export function laneRow(lane: ServiceLane, timeline: Timeline): EventRow {
  const probedToMs = Math.max(...timeline.lanes.map(({ segments }) => segments.at(-1)?.toMs ?? 0));
  const { label, gaps, measured = { fromMs: steadyMs(timeline), toMs: probedToMs } } = lane;
  const [up, down] = lane.states;
  return {
    label,
    draw(pen, y) {
      const middle = y + 6 * pen.ratio;
      let fromMs = measured.fromMs;
      for (const gap of gaps) {
        if (gap.fromMs > fromMs) drawState(pen, fromMs, gap.fromMs, middle, 'available');
        drawState(pen, gap.fromMs, gap.toMs, middle, 'unknown');
        fromMs = gap.toMs;
      }
      if (measured.toMs > fromMs) drawState(pen, fromMs, measured.toMs, middle, 'available');
      writeAbove(pen, gaps.toSorted(byLength), y);
    },
    read(ms) {
      if (gaps.some((gap) => isWithin(ms, gap))) return `${label}: ${down}`;
      return `${label}: ${isWithin(ms, measured) ? up : 'not measured'}`;
    },
  };
}

/** The cursor moves in larger steps than a single input is wide. */
const readWithinMs = 250;

export function findingRow({ label, marks, isLoss }: MarkLane): EventRow {
  return {
    label,
    draw(pen, y) {
      const { context, x, ratio } = pen;
      context.fillStyle = colour(isLoss ? 'refused' : 'hue-4');
      for (const { fromMs, toMs } of marks) {
        context.fillRect(x(fromMs), y, Math.max(3 * ratio, x(toMs) - x(fromMs)), 12 * ratio);
      }
      writeAbove(pen, marks, y);
    },
    read: (ms) =>
      marks.find(({ fromMs, toMs }) =>
        isWithin(ms, { fromMs: fromMs - readWithinMs, toMs: toMs + readWithinMs }),
      )?.text,
  };
}

/**
 * Labels the visible spans, and keeps the labels inside the chart. Where labels would overlap, the first in
 * the list wins.
 */
function writeAbove(pen: Pen, spans: readonly LabelledPeriod[], y: number): void {
  const { context, x, box, ratio } = pen;
  const write = textWriter(pen);
  const right = box.left + box.width;
  for (const { fromMs, toMs, text } of spans) {
    if (text === '' || x(toMs) < box.left || x(fromMs) > right) continue;
    const latest = right - context.measureText(text).width - 4 * ratio;
    write(text, Math.max(box.left, Math.min(x(fromMs), latest)), [y - 8 * ratio], 'ink');
  }
}
