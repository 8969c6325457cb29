/** What a watch will do in a cluster. Planning only reads, and refuses what cannot work. */

import { sum } from 'd3-array';
import { UsageError } from '../../base/errors.ts';
import type { Say } from '../../base/say.ts';
import { formatDuration, pluralize, shortenList } from '../../base/text/words.ts';
import type { Objectives } from '../../judge/formats/objectives.ts';
import { findVisibility, type Visibility } from '../../kafka/requests/acls.ts';
import { openAdmin } from '../../kafka/requests/admin.ts';
import { mayUseGroup } from '../../kafka/requests/group-offsets.ts';
import { explainUnsupported } from '../../kafka/requests/needed-requests.ts';
import { nameResources, watchPrefix } from '../../kafka/requests/own-resources.ts';
import { fetchClusterState } from '../../kafka/requests/partitions.ts';
import { payloadBytes } from '../../kafka/requests/payload.ts';
import { nameGroup } from '../../kafka/workloads/consumer.ts';
import { unknownRelease } from '../../model/cluster/mode.ts';
import { nameBroker } from '../../model/cluster/watched.ts';
import { getThresholdNs } from '../../model/history/measures/windows.ts';
import { intact } from '../../runner/experiment/expectation.ts';
import { type Experiment, parseExperiment } from '../../runner/experiment/experiment.ts';
import { refuseTokenlessClients } from '../../runner/experiment/refuse-tokenless-clients.ts';
import {
  countProbedPartitions,
  hasOwnGroup,
  isWriter,
  listLibraries,
} from '../../runner/experiment/workload.ts';
import { chooseSlowInterval } from '../../runner/loop/slow-start.ts';
import { listDeclarations } from '../../runner/participants/index.ts';
import type { EquippedExperiment } from '../../runner/suite/plan.ts';
import type { TeamSetup } from '../../session/team-setup.ts';
import { findTarget, type Target, type WantedTarget } from './find-target.ts';
import { explainMissingTopics, hasUserTopic } from './names.ts';
import { inspectNamedTopic, planNewTopic, type WatchedTopic } from './topic.ts';

export interface WatchRequest extends WantedTarget {
  /** A topic that exists, instead of a new one. */
  topic?: string | undefined;
  /** Records a second, over all partitions. */
  rate?: number | undefined;
  maxOutageMs: number;
  /** Names or patterns of what may change or stop. */
  allowed?: readonly string[] | undefined;
  /** How long the cluster may need to be healthy after the change. */
  recoverWithinMs?: number | undefined;
  setup?: TeamSetup;
  out?: string | undefined;
  /** The command that repeats this watch, for the report. */
  repeatCommand?: string | undefined;
}

export interface WatchPlan extends Target {
  topic: WatchedTopic;
  group: string;
  /** All groups that will read the topic. */
  groups: string[];
  experiment: Experiment;
  objectives?: Objectives | undefined;
  /**
   * The probe begins with this interval, and shortens it to that of the experiment if the cluster stays fast.
   */
  firstIntervalMs: number;
  allowed: readonly string[];
  visible: Visibility;
  /** Whether the login sees any topic of the user. */
  hasTopics: boolean;
}

export const javaNeedsDocker = 'Java clients run in containers, and "watch" does not use Docker';
/** Brokers with much data need minutes to catch up. */
const defaultRecoveryMs = 300_000;

const watching = {
  name: 'watch',
  shows: 'Measures how your own change to the cluster affects clients.',
  steadyMs: 2_000,
  method: [],
  recoveryMs: 2_000,
  expectations: intact,
};

/** @throws UsageError or EnvironmentError with one sentence */
export async function planWatch(request: WatchRequest, say: Say): Promise<WatchPlan> {
  const bare = parseExperiment(watching, 'watch');
  const { workload, objectives }: EquippedExperiment = request.setup?.equip(bare) ?? bare;
  const { applications } = workload;
  if (listLibraries({ applications }).some(({ javaVersion }) => javaVersion !== undefined))
    throw new UsageError(`${javaNeedsDocker}; start your Java service with --service-command`);
  const target = await findTarget(request, say);
  const { cluster } = target;
  refuseTokenlessClients({ ...bare, workload }, cluster.access);
  await using admin = openAdmin(cluster.access, 'kafka-chaos');
  const { topic: name, group } = nameResources(watchPrefix);
  const topic = await (request.topic === undefined
    ? planNewTopic(admin, cluster, name)
    : inspectNamedTopic(admin, cluster, request.topic));
  for (const { checkCluster } of listDeclarations({ ...bare, workload })) await checkCluster?.(admin);
  const consumer =
    explainUnsupported(cluster.offer, 'ownGroup') === undefined &&
    (await mayUseGroup(admin.connections, group));
  const intervalMs = chooseInterval(countProbedPartitions(topic.partitions, cluster.topology), request);
  const experiment = parseExperiment(
    {
      ...watching,
      topic: { partitions: topic.partitions, replicationFactor: topic.replicationFactor },
      workload: {
        ...workload,
        intervalMs,
        consumer,
        applications: applications.map((each) => ({
          ...each,
          intervalMs: Math.max(each.intervalMs, intervalMs),
          reads: consumer && each.reads !== false,
        })),
      },
      healAtMostMs: request.recoverWithinMs ?? defaultRecoveryMs,
    },
    'watch',
  );
  const readers = experiment.workload.applications.filter(hasOwnGroup);
  const groups = consumer ? [group, ...readers.map(({ client }) => nameGroup(client, group))] : [];
  const { allowed = [] } = request;
  const visible = await findVisibility(admin.connections);
  const { partitions } = await admin.connections.sendToAny(fetchClusterState);
  const hasTopics = hasUserTopic(partitions, topic.name);
  const firstIntervalMs =
    request.rate === undefined ? chooseSlowInterval(intervalMs, request.maxOutageMs) : intervalMs;
  return {
    ...target,
    topic,
    group,
    groups,
    experiment,
    objectives,
    firstIntervalMs,
    allowed,
    visible,
    hasTopics,
  };
}

/** Records a second. Each partition gets at least one. */
const defaultRate = { ofAll: 30, ofOne: 10 };
const intervalsMs = { shortest: 20, longest: 1_000 };

/** @throws UsageError if an outage above the limit could stay unnoticed */
export function chooseInterval(
  partitions: number,
  { rate, maxOutageMs }: Pick<WatchRequest, 'rate' | 'maxOutageMs'>,
): number {
  const perSecond = rate ?? Math.max(partitions, Math.min(defaultRate.ofAll, defaultRate.ofOne * partitions));
  const intervalMs = Math.max(intervalsMs.shortest, Math.floor((1_000 * partitions) / perSecond));
  if (intervalMs > intervalsMs.longest)
    throw new UsageError(
      `each partition needs at least one record per second; use --rate ${partitions} or more`,
    );
  const [noticedMs, finestMs] = [getThresholdNs(intervalMs) / 1e6, getThresholdNs(0) / 1e6];
  if (maxOutageMs >= noticedMs) return intervalMs;
  if (maxOutageMs < finestMs)
    throw new UsageError(`outages shorter than ${finestMs} ms cannot be measured; raise --max-outage`);
  throw new UsageError(
    `at ${perSecond} records per second, outages shorter than ${formatDuration(noticedMs)} cannot be detected; to check a --max-outage this short, use --rate ${Math.ceil((perSecond * noticedMs) / maxOutageMs) + 1}`,
  );
}

/** What the owner of a cluster wants to know before it begins. */
export function announceWatch({
  cluster,
  topic,
  groups,
  experiment,
  visible,
  hasTopics,
}: WatchPlan): string[] {
  const { intervalMs = 0, applications } = experiment.workload;
  const writers = listDeclarations(experiment).filter(({ isService, topics }) => isService && topics);
  const invisible = [!visible.allTopics && 'topics', !visible.allGroups && 'groups']
    .filter(Boolean)
    .join(' and ');
  const probed = countProbedPartitions(topic.partitions, cluster.topology);
  const writerIntervalsMs = [intervalMs, ...applications.filter(isWriter).map((each) => each.intervalMs)];
  const perSecond = sum(writerIntervalsMs, (ms) => (1_000 * probed) / ms);
  const uncovered = shortenList(topic.uncovered.map(nameBroker).join(', '));
  const ofGroups = 'Read permission on groups with the prefix kafka-chaos-';
  const whyNoGroup = explainUnsupported(cluster.offer, 'ownGroup') ?? `that would need ${ofGroups}`;
  const software =
    cluster.release === unknownRelease ? 'an unknown version of Kafka' : `Kafka ${cluster.release}`;
  return [
    `Watching ${pluralize(cluster.brokers.length, 'broker')} with ${cluster.otherService ?? software}. kafka-chaos injects no faults.`,
    `kafka-chaos writes up to ${Math.round(perSecond)} records per second (${payloadBytes} bytes each) to ${topic.name} (${pluralize(topic.partitions, 'partition')}), reads them back, and ${topic.isNew ? 'deletes the topic at the end' : 'leaves the topic there'}. From other topics, it reads only metadata and offsets.`,
    ...(topic.isNew
      ? [
          'If a broker has no other replicas, kafka-chaos reassigns the test topic, so that the broker can be removed. It never reassigns your topics.',
        ]
      : []),
    ...writers.map(
      ({ describe }) =>
        `To test your service, kafka-chaos will also ${describe().join(', ')}. These records are not deleted, and every consumer of these topics will receive them.`,
    ),
    `kafka-chaos needs ${topic.isNew ? 'Create, Delete, ' : ''}Write and Read permissions on the test topic${groups.length > 0 ? `, and ${ofGroups}.` : `. It does not run its own consumer group, because ${whyNoGroup}.`}`,
    ...(invisible === ''
      ? []
      : [
          `The Kafka user does not have Describe permission on all ${invisible}, so kafka-chaos checks only the ${invisible} that it can see.`,
        ]),
    ...(hasTopics ? [] : [`The verdict cannot be Go, because ${explainMissingTopics(visible.allTopics)}.`]),
    ...(topic.uncovered.length === 0
      ? []
      : [`No partition of the topic has its leader on ${uncovered}, so outages there may go unnoticed.`]),
  ];
}
