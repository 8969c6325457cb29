import { formatCount, pluralize } from '../../text/words.ts';
import type { MeasuredPipeline } from './measure/index.ts';

/** "the pipeline lost 232 of 4,310 inputs"; undefined if it broke its guarantee in another way than by losses, duplicates or being stuck. */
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
