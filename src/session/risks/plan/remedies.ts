/** Gives each risk its part of the plan. A risk is split if its topics need different remedies. */

import { stepsName } from '../../../judge/formats/risks.ts';
import type { RealTopic } from '../real-topics.ts';
import { type FoundRisk, formatTopics, type RealSetup, type TopicChange } from '../rule.ts';
import { listRules } from '../rules/index.ts';
import { needsPlan, type Plan, type TopicPlan } from './prove-plan.ts';

export function addRemedies(risks: readonly FoundRisk[], setup: RealSetup, plan: Plan): FoundRisk[] {
  return risks.flatMap((risk) => {
    if (!needsPlan(risk)) return risk;
    const names = new Set(risk.topics);
    const groups = Map.groupBy(
      setup.topics.filter(({ name }) => names.has(name)),
      ({ name }) => JSON.stringify(plan.refused.get(name) ?? identifySteps(plan.proved.get(name)!)),
    );
    return [...groups.values()].flatMap((topics) => {
      const parts = groups.size === 1 ? [risk] : listRules()[risk.name]!.find({ ...setup, topics });
      return parts.map((part) => ({ name: risk.name, ...part, ...createRemedy(topics, plan) }));
    });
  });
}

function identifySteps(plan: TopicPlan): unknown[] {
  const change = getTopicChange(plan);
  return change ? [change, plan.interimMinIsr] : [];
}

function getTopicChange({ topic, minIsr, replicationFactor }: TopicPlan): TopicChange | undefined {
  if (replicationFactor !== undefined) return { replicationFactor, minIsr };
  return minIsr === topic.minIsr ? undefined : { minIsr };
}

/** @param topics have the same obstacle, or the same change */
function createRemedy(
  topics: readonly RealTopic[],
  { proved, refused }: Plan,
): Pick<FoundRisk, 'remedy' | 'reassigned' | 'topicChange'> {
  const obstacle = refused.get(topics[0]!.name);
  if (obstacle) return { remedy: `there is no safe plan, because ${obstacle.reason}; ${obstacle.action}` };
  const plans = topics.map(({ name }) => proved.get(name)!);
  const reassigned = plans.flatMap((plan) => plan.reassigned);
  const topicChange = getTopicChange(plans[0]!);
  return {
    remedy: describeSteps(plans),
    ...(reassigned.length > 0 && { reassigned }),
    ...(topicChange && { topicChange }),
  };
}

function describeSteps(plans: readonly TopicPlan[]): string {
  const [{ minIsr, replicationFactor }] = plans as [TopicPlan];
  const hasMoves = plans.some(({ reassigned }) => reassigned.length > 0);
  const lowered = plans.find(({ topic, interimMinIsr }) => interimMinIsr < topic.minIsr);
  const isRaised = plans.some((plan) => plan.interimMinIsr < plan.minIsr);
  const first = isRaised
    ? `set min.insync.replicas=${lowered?.interimMinIsr} so that writes continue`
    : `if ${minIsr} copies of an acknowledged record are enough, set min.insync.replicas=${minIsr} for ${formatTopics(plans.map(({ topic }) => topic))}`;
  const purpose = replicationFactor === minIsr + 1 ? '' : ` so that it keeps ${minIsr} if a rack is lost`;
  const steps = [
    lowered !== undefined && first,
    replicationFactor === undefined
      ? hasMoves && 'move replicas to other racks'
      : `give each partition ${replicationFactor} replicas${purpose}`,
    isRaised && `set min.insync.replicas=${minIsr}`,
  ].filter((step) => step !== false);
  return `${steps.join(', then ')}${hasMoves ? ` (see ${stepsName})` : ''}`;
}
