import { formatCount, formatDuration, pluralize } from '../../base/text/words.ts';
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
  causes
    .filter((each) => !isAboutWaiting(each))
    .map((each) => explainCause(each, expect))
    .flatMap(({ summary, advice }) => [summary, advice]);

export function explainSilence({ causes, expect, group, silenceMs, queries }: MeasuredPipeline): string[] {
  const found = causes.filter(isAboutWaiting).map((each) => explainCause(each, expect).summary);
  if (queries !== undefined && queries.worstResolutionMs > silenceMs / 2)
    found.push(
      `the output command gave no result for up to ${formatDuration(queries.worstResolutionMs)}, so the real delay may be shorter`,
    );
  if (found.length > 0 || group?.movedMs !== silenceMs) return found;
  return [
    'its partitions waited until a consumer had joined the group again (session.timeout.ms, or a slow start)',
  ];
}

export const quoteErrors = ({ errors = [] }: MeasuredPipeline): string[] =>
  errors.map(({ service, line }) => `${service} printed "${line}"`);
