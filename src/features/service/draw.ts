import { formatCount, formatDuration } from '../../base/text/words.ts';
import type { Drawing, MarkLane, Period, ServiceLane } from '../../judge/extensions/view.ts';
import type { MeasuredService } from './measure/index.ts';
import { drawPicture } from './progress/draw-picture.ts';
import type { InputCluster, ServiceOverTime } from './timeline.ts';

export function drawService(
  { lost, lostSent, silenceMs }: MeasuredService,
  overTime: ServiceOverTime | undefined,
): Drawing {
  // Older results only say when the first and the last lost input were sent.
  const missing = overTime?.missing ?? (lost && lostSent ? [{ ...lostSent, count: lost }] : []);
  return {
    own: {
      title: 'Service output',
      key: { available: 'working', unknown: 'paused' },
      note: '(Lost and duplicated inputs are marked at the time they were sent.)',
      lanes: overTime === undefined ? [] : [drawPauses(overTime, silenceMs)],
      marks: [
        { ...markInputs(lost === null ? 'missing' : 'lost', missing), isLoss: true },
        { ...markInputs('malformed', overTime?.malformed), isLoss: true },
        { ...markInputs('duplicated', overTime?.duplicated), isLoss: false },
      ].filter(({ marks }) => marks.length > 0),
    },
    picture: overTime?.picture && drawPicture(overTime.picture),
  };
}

const getLengthMs = ({ fromMs, toMs }: Period): number => toMs - fromMs;

function drawPauses({ fromMs, toMs, pauses }: ServiceOverTime, silenceMs: number): ServiceLane {
  const [longest] = pauses.toSorted((a, b) => getLengthMs(b) - getLengthMs(a));
  return {
    label: 'service',
    measured: { fromMs, toMs },
    gaps: pauses.map((pause) => ({
      ...pause,
      text: pause === longest ? labelPause(getLengthMs(pause), silenceMs) : '',
    })),
    states: ['producing output', 'no output for the records of at least one input partition'],
  };
}

/** Partitions that stall together still begin and end a little apart. */
const togetherMs = 500;

/** The stalls of several partitions are drawn as one bar, which can be much longer than any of them. */
function labelPause(lengthMs: number, silenceMs: number): string {
  const longest = `up to ${formatDuration(silenceMs)}`;
  return lengthMs - silenceMs <= togetherMs
    ? `no output for ${longest}`
    : `${formatDuration(lengthMs)} of overlapping stalls, each ${longest}`;
}

function markInputs(label: string, clusters: readonly InputCluster[] = []): Omit<MarkLane, 'isLoss'> {
  const marks = clusters
    .toSorted((a, b) => b.count - a.count)
    .map(({ count, ...period }) => ({ ...period, text: `${formatCount(count)} ${label}` }));
  return { label, marks };
}
