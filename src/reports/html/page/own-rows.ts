/** The rows of the timeline for the user's own application and pipeline. */
import type { Span } from '../../../results/checks/unavailability.ts';
import type { InputCluster, Timeline } from '../../../results/timeline/timeline-json.ts';
import { formatCount, formatDuration } from '../../../text/words.ts';
import type { PageRun } from '../page-data.ts';
import { colour, drawState, type Pen, textWriter } from './canvas.ts';
import { type EventRow, steadyMs } from './event-rows.ts';
import { outageText } from './run-text.ts';

type Labelled = Span & { text: string };

const isWithin = (ms: number, { fromMs, toMs }: Span) => fromMs <= ms && ms <= toMs;

export function ownRows(run: PageRun, timeline: Timeline): EventRow[] {
  return [...pipelineRows(run, timeline), ...appRows(run, timeline)];
}

function appRows({ app }: PageRun, timeline: Timeline): EventRow[] {
  if (app === null || app.longestMs === null) return [];
  const outages = app.partitions
    .flatMap(({ windows }) => windows)
    .map((each) => ({
      fromMs: each.fromMs,
      toMs: each.fromMs + each.atMostMs,
      text: `unavailable for ${outageText(each)}`,
    }));
  // The application is checked for as long as the probe writes.
  const toMs = Math.max(...timeline.lanes.map(({ segments }) => segments.at(-1)?.toMs ?? 0));
  return [laneRow('your app', { fromMs: steadyMs(timeline), toMs }, outages, ['available', 'unavailable'])];
}

function pipelineRows({ pipeline }: PageRun, { pipeline: overTime }: Timeline): EventRow[] {
  if (pipeline === null) return [];
  const { lost, lostSent, silenceMs } = pipeline;
  // Older results only say when the first and the last lost input were sent.
  if (overTime === undefined)
    return lost && lostSent ? findingRows('lost', [{ ...lostSent, count: lost }]) : [];
  const { pauses, missing, malformed, duplicated } = overTime;
  // The pauses of several partitions are drawn as one, which can be longer than the pause of any of them.
  const [longest] = pauses.toSorted(byLength);
  const labelled = pauses.map((pause) => ({
    ...pause,
    text: pause === longest ? `no output for up to ${formatDuration(silenceMs)}` : '',
  }));
  return [
    laneRow('pipeline', overTime, labelled, [
      'producing output',
      'no output for the records of at least one input partition',
    ]),
    ...findingRows(lost === null ? 'missing' : 'lost', missing),
    ...findingRows('malformed', malformed),
    ...findingRows('duplicated', duplicated),
  ];
}

const byLength = (a: Span, b: Span) => b.toMs - b.fromMs - (a.toMs - a.fromMs);

function laneRow(
  label: string,
  measured: Span,
  gaps: readonly Labelled[],
  [up, down]: [string, string],
): EventRow {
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
      writeAbove(pen, gaps.toSorted(byLength), y, 'ink');
    },
    read(ms) {
      if (gaps.some((gap) => isWithin(ms, gap))) return `${label}: ${down}`;
      return `${label}: ${isWithin(ms, measured) ? up : 'not measured'}`;
    },
  };
}

/** The cursor moves in larger steps than a single input is wide. */
const readWithinMs = 250;

/** No row without a finding. */
function findingRows(finding: string, clusters: readonly InputCluster[]): EventRow[] {
  if (clusters.length === 0) return [];
  const marks = clusters
    .toSorted((a, b) => b.count - a.count)
    .map((cluster) => ({ ...cluster, text: `${formatCount(cluster.count)} ${finding}` }));
  const row: EventRow = {
    label: finding,
    draw(pen, y) {
      const { context, x, ratio } = pen;
      context.fillStyle = colour(finding === 'duplicated' ? 'hue-4' : 'refused');
      for (const { fromMs, toMs } of marks) {
        context.fillRect(x(fromMs), y, Math.max(3 * ratio, x(toMs) - x(fromMs)), 12 * ratio);
      }
      writeAbove(pen, marks, y, 'ink');
    },
    read: (ms) =>
      marks.find(({ fromMs, toMs }) =>
        isWithin(ms, { fromMs: fromMs - readWithinMs, toMs: toMs + readWithinMs }),
      )?.text,
  };
  return [row];
}

/** Labels the visible spans, and keeps the labels inside the chart. Where labels would overlap, the first in the list wins. */
function writeAbove(pen: Pen, spans: readonly Labelled[], y: number, ink: string): void {
  const { context, x, box, ratio } = pen;
  const write = textWriter(pen);
  const right = box.left + box.width;
  for (const { fromMs, toMs, text } of spans) {
    if (text === '' || x(toMs) < box.left || x(fromMs) > right) continue;
    const latest = right - context.measureText(text).width - 4 * ratio;
    write(text, Math.max(box.left, Math.min(x(fromMs), latest)), [y - 8 * ratio], ink);
  }
}
