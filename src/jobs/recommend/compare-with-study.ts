/**
 * `recommend` has two answers for a setting with a stored study: a measured value, and one that it computes
 * for the team. Each answer names the other, and says why they can differ.
 */
import { join } from 'node:path';
import { programName } from '../../base/program-name.ts';
import { formatDuration, joinWithAnd } from '../../base/text/words.ts';
import { getToleratedPauseMs } from '../../judge/analysis/tradeoff/pauses.ts';
import { analyzeTradeoff } from '../../judge/analysis/tradeoff/recommend.ts';
import { readResults } from '../../judge/storage/read-results.ts';
import { type Advice, advise, listAdvisedSettings } from '../../judge/timeouts/advise.ts';
import type { Team } from '../../judge/timeouts/team.ts';
import { findStudyOfSetting, nameSettingOfStudy, referenceFolder } from '../../session/stored-studies.ts';

/** For the answer of a study. */
export const mentionComputedAdvice = (study: string): string =>
  [
    'A study does not know your settings or your clients. The advice for your own setup changes your current value only as far as your limit requires, so it can name another value. To get that advice, run:',
    `${programName} recommend ${nameSettingOfStudy(study)} --max-outage DURATION`,
  ].join('\n');

/**
 * For the computed answer.
 * @returns undefined if the setting has no stored study, or the longest pause is unknown
 */
export function compareWithStudy(
  name: string,
  team: Team,
  advice: readonly Advice[],
  maxOutageMs: number,
): string | undefined {
  const study = findStudyOfSetting(name);
  const { pauseMs } = team;
  if (study === undefined || pauseMs === undefined) return undefined;
  const results = readResults(join(referenceFolder, study));
  const limits = { maxOutageMs, longestPauseMs: pauseMs };
  const { recommendation, points } = analyzeTradeoff(results, results.sweep!, limits);
  const tested = joinWithAnd(points.map((point) => point.name));
  if (recommendation.kind !== 'recommended')
    return `The study ${study} measured ${tested}, and none of these values meets your limit.`;

  const measured = Number(recommendation.point.settings[0]!.value);
  const { current, advised: computed } = findValues(name, advice);
  const subject = `For pauses of ${formatDuration(pauseMs)}, the study ${study} recommends`;
  const isWithheld = advice.some(({ kept }) =>
    kept.some((each) => each.name === name && each.hazards.length > 0),
  );
  if (isWithheld) return undefined;
  if (measured === computed) return `${subject} the same value.`;
  const answer = `${subject} ${measured}.`;
  if (measured > computed)
    return `${answer} The study chooses only among ${tested}, and does not include the time that your clients add to an outage. This advice includes that time, and starts from your current value.`;
  if (getToleratedPauseMs(recommendation.point) < pauseMs)
    return `${answer} The study accepts a leader election during such a pause, to keep the outage after a crash short. This advice prefers to avoid the election.`;
  // The advice raises a timeout only as far as the pauses require.
  const lowest = computed > current ? computed : findValues(name, advise(team, 0)).advised;
  if (lowest > measured)
    return `${answer} The study ran with Kafka's defaults. With your setup and a safety margin for pauses, this advice does not go below ${lowest}.`;
  return `${answer} The study looks for the shortest outage. This advice changes your current value only as far as your limit requires, which leaves more room for long pauses.`;
}

/** The settings of the cluster have the same value in the advice for all libraries. */
function findValues(name: string, [advice]: readonly Advice[]): { current: number; advised: number } {
  const { role, current } = listAdvisedSettings(advice!.situation).find((each) => each.name === name)!;
  const change = advice!.changes.find((each) => each.name === name && each.role === role);
  return { current, advised: change?.value ?? current };
}
