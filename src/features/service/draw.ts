import { greatest } from 'd3-array';
import { formatCount, formatDuration } from '../../base/text/words.ts';
import type {
  Drawing,
  MarkLane,
  OffsetChart,
  Period,
  Picture,
  ServiceLane,
} from '../../judge/extensions/view.ts';
import type { Interruption } from './measure/group-history.ts';
import type { MeasuredService } from './measure/schema.ts';
import type { Requests } from './measure/wire-history.ts';
import type { PartitionChart, ServiceCharts } from './progress/charts.ts';
import type { RecordStep } from './progress/follow-record.ts';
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
    picture: overTime?.picture && drawCharts(overTime.picture),
  };
}

const getLengthMs = ({ fromMs, toMs }: Period): number => toMs - fromMs;

function drawPauses({ fromMs, toMs, pauses }: ServiceOverTime, silenceMs: number): ServiceLane {
  const longest = greatest(pauses, getLengthMs);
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

export function drawCharts(charts: ServiceCharts): Picture {
  const { whole, detail, record, interruptions, rebalancesMs, failedRequests } = charts;
  const toChart = ({ source, ...chart }: PartitionChart, title: string): OffsetChart => ({
    ...chart,
    title: `${title} ${source}`,
    fate: record?.fate ?? '',
  });
  return {
    whole: toChart(whole, 'Offsets of'),
    detail: detail && toChart(detail, detail.offsets ? 'Close-up of' : 'Offsets of'),
    instances: interruptions.map(({ atMs, ...each }) => ({
      fromMs: atMs,
      toMs: atMs,
      text: `instance ${each.instance} ${endings[each.by]}`,
    })),
    rebalancesMs,
    failedRequests: failedRequests.map(({ fromMs, toMs, ...each }) => ({
      fromMs,
      toMs,
      text: nameFailure(each),
    })),
    record: record && {
      title: `The first ${record.fate} input${record.id ? `, id ${record.id}` : ''}`,
      steps: record.steps.map((step) => ({ atMs: step.atMs, text: describeStep(step) })),
    },
  };
}

const endings: Record<Interruption['by'], string> = {
  SIGKILL: 'killed',
  SIGTERM: 'shut down',
  SIGSTOP: 'frozen',
  exit: 'exited',
};

const unanswered: Record<string, string> = {
  'gave-up': 'no response',
  closed: 'connection closed',
};

const nameFailure = ({ api, outcome }: Pick<Requests, 'api' | 'outcome'>): string =>
  `${api}: ${unanswered[outcome] ?? outcome}`;

function describeStep(step: RecordStep): string {
  const offset = 'offset' in step ? `offset ${formatCount(step.offset)}` : '';
  switch (step.what) {
    case 'written':
      return `The input was written at ${offset}.`;
    case 'fetched':
      return `The service had fetched up to ${offset}.`;
    case 'committed':
      return `The service committed ${offset}, which is past this input.`;
    case 'output':
      return 'Its output appeared.';
    case 'repeated':
      return 'Its output appeared again.';
    case 'failed':
      return `The service sent a request that failed (${nameFailure(step)}).`;
    case 'interrupted':
      return `Instance ${step.instance} ${step.by === 'exit' ? '' : 'was '}${endings[step.by]}.`;
    case 'rebalance':
      return 'The group rebalanced.';
    case 'resumed':
      return step.offset < 0
        ? 'A consumer asked where to resume, and its group had no offset.'
        : `A consumer looked up the committed ${offset}.`;
    case 'next-fetch':
      return `The next fetch began at ${offset}.`;
    case 'overtaken':
      return 'The output of a later input appeared.';
    case 'no-output':
      return 'Its output never appeared.';
    case 'waiting':
      return `It has no output, and still waits at ${offset} of ${step.source}.`;
  }
}
