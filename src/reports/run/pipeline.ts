/** The rows of a run's summary about its pipeline. */
import { describePipeline } from '../../results/checks/pipeline.ts';
import type { Run } from '../../results/run-json.ts';
import { formatDuration, pluralize } from '../../text/words.ts';
import { labelRows, type Row } from '../rows.ts';

export function summarizePipeline({ pipeline, faults, actions, change }: Omit<Run, 'cluster'>): Row[] {
  if (pipeline === null) return [];
  const { silenceMs, before, during, after, restarts, state } = pipeline;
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
    [
      'Longest stall',
      `the records of one input partition produced no output for ${formatDuration(silenceMs)}`,
    ],
    ...labelRows('Pipeline latency', times.length === 0 ? [] : `${times.join(', ')}${ofAll}`),
    ...labelRows('Application', restarts === 0 ? [] : restarted),
  ];
}
