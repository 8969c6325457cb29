/** The rows of a run's summary about its pipeline. */
import { describePipeline } from './statements.ts';
import { explainCause } from './explain-cause.ts';
import type { Run } from '../../results/run-json.ts';
import { formatDuration, formatRange, pluralize } from '../../text/words.ts';
import { labelRows, type Row } from '../../reports/rows.ts';

export function summarizePipeline({ pipeline, faults, actions, change }: Omit<Run, 'cluster'>): Row[] {
  if (pipeline === null) return [];
  const { before, during, after, restarts, state } = pipeline;
  const isChange = change !== null || actions.length > 0;
  const hasSeveral = !isChange && faults.length > 1;
  const what = isChange ? 'the change' : hasSeveral ? 'the faults' : 'the fault';
  const times = [
    ...(before.medianMs === null ? [] : [`${formatDuration(before.medianMs)} before ${what} (median)`]),
    ...(during.maxMs === null ? [] : [`up to ${formatDuration(during.maxMs)} during ${what}`]),
    ...(after.maxMs === null ? [] : [`up to ${formatDuration(after.maxMs)} afterwards`]),
  ];
  const ofAll = state === 'caught-up' ? '' : '; inputs with no output yet are not included';
  const restarted = `exited ${pluralize(restarts, 'time')} and was restarted`;
  return [
    [
      'Pipeline',
      describePipeline(pipeline, faults[0]?.injectedAtMs, faults.length > 1 ? 'fault 1' : 'the fault'),
    ],
    ...pipeline.causes.map(explainCause).flatMap(({ evidence, advice }): Row[] => [
      ['Cause', evidence],
      ['What to do', advice],
    ]),
    ...describeStalls(pipeline),
    ...labelRows('Pipeline latency', times.length === 0 ? [] : `${times.join(', ')}${ofAll}`),
    ...labelRows('Application', restarts === 0 ? [] : restarted),
  ];
}

function describeStalls({ silenceMs, partitions, group }: NonNullable<Run['pipeline']>): Row[] {
  const longest = `the records of one input partition produced no output for ${formatDuration(silenceMs)}`;
  if (group === null || (group.rebalances === 0 && group.movedMs === 0)) return [['Longest stall', longest]];
  const formatStall = (ms: number) => (ms === 0 ? 'none over 1 s' : formatDuration(ms));
  const totalsMs = partitions.map(({ totalMs }) => totalMs).filter((totalMs) => totalMs > 0);
  const [leastMs, mostMs] = [Math.min(...totalsMs), Math.max(...totalsMs)];
  const total = leastMs === mostMs ? formatDuration(mostMs) : formatRange(leastMs, mostMs, formatDuration);
  const stalled = `${totalsMs.length} of ${pluralize(partitions.length, 'input partition')}`;
  return [
    ...labelRows('Longest stall', [
      `${formatStall(group.movedMs)} on partitions that lost or changed their consumer`,
      `${formatStall(group.keptMs)} on partitions that kept their consumer`,
    ]),
    ...labelRows('Stalled in total', totalsMs.length === 0 ? [] : `${stalled}, for ${total} each`),
    ['Rebalances', `${group.rebalances}`],
  ];
}
