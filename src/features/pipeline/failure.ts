import { formatCount, pluralize } from '../../base/text/words.ts';
import { explainCause } from './explain-cause.ts';
import type { Cause } from './measure/cause.ts';
import type { MeasuredPipeline } from './measure/index.ts';

/**
 * "the pipeline lost 232 of 4,310 inputs"; undefined if it broke its guarantee in another way than by losses,
 * duplicates or being stuck.
 */
export function describePipelineFailure(pipeline: MeasuredPipeline): string | undefined {
  const { inputs, lost, duplicated, expect } = pipeline;
  const damage = [
    ...(lost ? [`lost ${formatCount(lost)}`] : []),
    ...(duplicated > 0 && expect === 'exactly-once' ? [`duplicated ${formatCount(duplicated)}`] : []),
  ];
  if (damage.length === 0)
    return pipeline.state === 'stuck' ? 'the pipeline stopped producing output' : undefined;
  return `the pipeline ${damage.join(' and ')} of ${pluralize(inputs, 'input')}, but must process each input ${expect.replaceAll('-', ' ')}`;
}

const isAboutWaiting = ({ kind }: Cause): boolean =>
  ['open-transaction', 'long-session', 'no-leave', 'slow-handler', 'consumer-stopped'].includes(kind);

export const explainDamage = ({ causes, expect }: MeasuredPipeline): string[] =>
  causes.filter((each) => !isAboutWaiting(each)).map((each) => explainCause(each, expect).summary);

export function explainSilence({ causes, expect, group, silenceMs }: MeasuredPipeline): string[] {
  const found = causes.filter(isAboutWaiting).map((each) => explainCause(each, expect).summary);
  if (found.length > 0 || group?.movedMs !== silenceMs) return found;
  return [
    'its partitions waited until a consumer had joined the group again (session.timeout.ms, or a slow start)',
  ];
}
