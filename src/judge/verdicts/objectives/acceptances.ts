import { matchAcceptedTopics, type Objectives } from '../../formats/objectives.ts';
import type { MeasuredRun } from '../../formats/run-json.ts';
import { getOutageMs } from '../../numbers/fragile-topics.ts';
import { getComparableValue } from '../../numbers/outage-parts.ts';
import { findObjectives, listJudgedOutages, listLimits } from './limits.ts';

/** The accepted weaknesses that showed in the run. */
export function listUsedAcceptances(run: MeasuredRun): Objectives['accepted'] {
  const { otherTopics } = run;
  const objectives = findObjectives(run);
  if (objectives === undefined) return [];
  const outages = listJudgedOutages(run).map(({ measure }) => measure);
  const unavailable = otherTopics?.affected.filter((topic) => getOutageMs(topic) > 0) ?? [];
  const limitsUpTo = (end: number) =>
    listLimits(run, { ...objectives, accepted: objectives.accepted.slice(0, end) });
  return objectives.accepted.filter((acceptance, index) => {
    const without = limitsUpTo(index);
    const needsLimit = [...limitsUpTo(index + 1)].some(([measure, limit]) => {
      const value = getComparableValue(run, measure) ?? 0;
      return value <= limit && value > (without.get(measure) ?? (outages.includes(measure) ? Infinity : 0));
    });
    const isAccepted = matchAcceptedTopics({ accepted: [acceptance] });
    return needsLimit || unavailable.some(({ topic }) => isAccepted(topic));
  });
}

/** Whether Kafka is within its limit only because of an acceptance that does not say whom it covers. */
export function isKafkaAcceptedImplicitly(run: MeasuredRun): boolean {
  if (run.objectives === undefined) return false;
  const accepted = run.objectives.accepted.map((each) => ({ ...each, of: each.of ?? [] }));
  const [limits, explicit] = [listLimits(run), listLimits(run, { ...run.objectives, accepted })];
  return listJudgedOutages(run).some(({ measure, party }) => {
    const ms = getComparableValue(run, measure) ?? 0;
    return party === 'kafka' && ms > (explicit.get(measure) ?? Infinity) && ms <= limits.get(measure)!;
  });
}

export const isOnlyForTopics = ({ maxOutageMs, limits }: Objectives['accepted'][number]): boolean =>
  maxOutageMs === undefined && Object.keys(limits).length === 0;
