import { getRepeatKey, groupRepeats } from '../../../judge/numbers/repeats.ts';
import { countOutcomes, getFinalResults, isFinalAttempt } from '../../../judge/verdicts/outcomes.ts';
import type { Change, PageData, PageResult } from '../page-data.ts';

/**
 * How the outcome changed, and what `compare` calls worse; undefined if nothing changed, or if a later
 * attempt replaced this result. Repeats are compared together.
 */
export function changeOf(data: PageData, result: PageResult): Change | undefined {
  if (data.previous === null || !isFinalAttempt(result, data.results)) return undefined;
  const key = getRepeatKey(result);
  const now = getFinalResults(data.results.filter((each) => getRepeatKey(each) === key));
  const before = data.previous.results.filter((each) => getRepeatKey(each) === key);
  const worse = now.flatMap((each) => each.worse ?? []);
  const texts = [
    before.length === 0
      ? worse.length === 0 && (data.isGated ? 'no baseline yet' : 'new')
      : compareOutcomes(before, now),
    worse.length > 0 && `worse: ${[...new Set(worse)].join(', ')}`,
  ].filter((text) => typeof text === 'string');
  return texts.length === 0 ? undefined : { text: texts.join('; '), isWorse: worse.length > 0 };
}

type Outcomes = Parameters<typeof countOutcomes>[0];

/** Compares the worst outcome, and its share of the repeats. */
function compareOutcomes(before: Outcomes, now: Outcomes): string | undefined {
  const [was, is] = [countOutcomes(before)[0]!, countOutcomes(now)[0]!];
  if (was.outcome !== is.outcome) return `previously ${was.outcome}`;
  return was.times / before.length === is.times / now.length
    ? undefined
    : `previously ${was.outcome} in ${was.times} of ${before.length} runs, now in ${is.times} of ${now.length}`;
}

/** The names of experiments that only the earlier suite has. */
export function removedSince(data: PageData): string[] {
  // A baseline also has the runs of other shards, and the runs from before a setting changed.
  if (data.isGated) return [];
  const now = new Set(data.results.map(getRepeatKey));
  return groupRepeats(data.previous?.results ?? [])
    .map(([first]) => first!)
    .filter((first) => !now.has(getRepeatKey(first)))
    .map(({ experiment, mode, kafkaVersion, set = [] }) =>
      [experiment, mode, kafkaVersion, ...set].join(' '),
    );
}
