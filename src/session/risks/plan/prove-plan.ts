/**
 * One plan ends `too-few-replicas` and `rack-placement` together. Each topic gets a goal, and the replicas of
 * all goals are placed at once, so that the load stays even. The rules then assess the result. A topic stays
 * in the plan only if both risks are gone, and no other risk is new.
 */
import { isOpenRisk } from '../../../judge/formats/risks.ts';
import type { SetupFiles } from '../../../kafka/setup/read-setup.ts';
import type { DescribedPartition } from '../../../model/cluster/description.ts';
import { namePartition } from '../impacts.ts';
import type { RealTopic } from '../real-topics.ts';
import type { FoundRisk, RealSetup } from '../rule.ts';
import { type Capacity, chooseGoal, findCapacity, type Goal, type Obstacle } from './goals.ts';
import { placeReplicas } from './place-replicas.ts';

export interface TopicPlan extends Goal {
  /** The topic after the plan. */
  result: RealTopic;
  /** The partitions that change, with their new replicas. */
  reassigned: DescribedPartition[];
  /** The number of replicas that Kafka has to copy. */
  newReplicas: number;
}

/** Both are by the name of the topic. */
export interface Plan {
  proved: Map<string, TopicPlan>;
  refused: Map<string, Obstacle>;
}

/** The rules, with the team's acceptances. */
export interface Assessor {
  findRisks(topics: readonly RealTopic[]): FoundRisk[];
  isRackLossAccepted(topic: string): boolean;
}

export const needsPlan = (risk: FoundRisk): boolean =>
  isOpenRisk(risk) &&
  risk.topics !== undefined &&
  (risk.name === 'too-few-replicas' || risk.name === 'rack-placement');

const collectTopics = (risks: readonly FoundRisk[]): Set<string> =>
  new Set(risks.flatMap(({ topics = [] }) => topics));

export function createPlan(
  files: SetupFiles,
  setup: RealSetup,
  risks: readonly FoundRisk[],
  assessor: Assessor,
): Plan {
  const open = risks.filter(needsPlan);
  const refused = new Map<string, Obstacle>();
  if (open.length === 0) return { proved: new Map(), refused };
  const capacity = findCapacity(files, setup);
  const atRisk = collectTopics(open);
  const weak = collectTopics(open.filter(({ name }) => name === 'too-few-replicas'));
  const goals: Goal[] = [];
  for (const topic of setup.topics.filter(({ name }) => atRisk.has(name))) {
    const needs = {
      hasTooFewReplicas: weak.has(topic.name),
      canIgnoreRacks: assessor.isRackLossAccepted(topic.name),
    };
    const goal = chooseGoal(topic, needs, capacity);
    if ('reason' in goal) refused.set(topic.name, goal);
    else goals.push(goal);
  }

  const prove = (wanted: readonly Goal[]): TopicPlan[] => {
    const plans = applyGoals(wanted, capacity);
    for (const risk of assessor.findRisks(plans.map(({ result }) => result)))
      for (const name of listFailedTopics(risk, risks)) refused.set(name, toObstacle(risk));
    const kept = plans.filter(({ topic }) => !refused.has(topic.name));
    // The load is even only for the topics that were placed together.
    return kept.length === plans.length ? kept : prove(kept);
  };
  return { proved: new Map(prove(goals).map((plan) => [plan.topic.name, plan])), refused };
}

function applyGoals(goals: readonly Goal[], { usable }: Capacity): TopicPlan[] {
  const placed = placeReplicas(
    goals.flatMap(({ demands }) => demands),
    [...usable.values()],
  );
  return goals.map((goal) => {
    const { topic, minIsr, demands, replicationFactor = topic.replicationFactor } = goal;
    const partitions = topic.partitions.map((partition) => placed.get(partition) ?? partition);
    const reassigned = demands.map(({ partition }) => placed.get(partition)!);
    let newReplicas = 0;
    for (const [i, { replicas }] of reassigned.entries())
      newReplicas += replicas.filter((id) => !demands[i]!.partition.replicas.includes(id)).length;
    return { ...goal, result: { ...topic, minIsr, replicationFactor, partitions }, reassigned, newReplicas };
  });
}

/** @returns the topics in which a risk that is left after the plan should be gone, is new, or is worse */
function listFailedTopics(risk: FoundRisk, before: readonly FoundRisk[]): readonly string[] {
  const { topics = [], partitions = [] } = risk;
  if (risk.accepted !== undefined) return [];
  if (needsPlan(risk)) return topics;
  const same = before.filter((each) => each.name === risk.name && (isOpenRisk(each) || !isOpenRisk(risk)));
  const knownTopics = collectTopics(same);
  const knownPartitions = new Set(same.flatMap((each) => each.partitions ?? []).map(namePartition));
  return [
    ...topics.filter((name) => !knownTopics.has(name)),
    ...partitions.filter((each) => !knownPartitions.has(namePartition(each))).map(({ topic }) => topic),
  ];
}

const toObstacle = ({ name, remedy }: FoundRisk): Obstacle => ({
  reason: `the result would have the risk ${name}`,
  action: `first ${remedy}`,
});
