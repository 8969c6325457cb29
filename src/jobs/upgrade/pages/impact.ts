/** What the upgrade does to producers, consumers and data. */

import { type Block, type Content, tableSection } from '../../../base/document/blocks.ts';
import {
  formatCount,
  formatCounts,
  formatDuration,
  formatKnown,
  pluralize,
} from '../../../base/text/words.ts';
import { askFeatures } from '../../../judge/extensions/installed.ts';
import type { Run } from '../../../judge/formats/run-json.ts';
import type { listApplications } from '../../../judge/numbers/activities.ts';
import {
  getOutageMs,
  isMeasuredTopicFragile,
  listAcceptedTopics,
  listFragileTopics,
  type Topic,
} from '../../../judge/numbers/fragile-topics.ts';
import { findLongestOutage, formatWindow } from '../../../judge/verdicts/checks/unavailability.ts';
import { listLimits } from '../../../judge/verdicts/objectives/limits.ts';
import { newestKafkaVersion } from '../../../model/cluster/mode.ts';
import { formatOutage as formatLongestOutage } from '../../../model/history/measures/outages.ts';
import type { Window } from '../../../model/history/measures/windows.ts';
import { describeNoOutage, getJudgedReads, listGroupWaits } from '../checks/judgement.ts';
import type { UpgradeReport } from '../checks/rehearsal.ts';
import { locateOutage } from '../checks/steps.ts';
import type { UpgradeRequest } from '../model/upgrade-json.ts';
import { endSentence } from './verdict.ts';

/** What the owners of clients have to expect. */
export function writeImpact({ run, steps }: UpgradeReport, request: UpgradeRequest): Block {
  const { maxOutageMs, beforeAfter } = request;
  const limits = listLimits({ ...run, consume: getJudgedReads(run) });
  const { produce, safety } = run;
  const where = (outage: Window) => locateOutage(outage, steps, run);
  const describeLimit = (limitMs: number): string =>
    run.objectives?.forcesOutage ? 'unavoidable with a single broker' : `limit ${formatDuration(limitMs)}`;
  const describe = (outage: Window, limitMs = maxOutageMs) =>
    `unavailable for ${formatWindow(outage)} ${where(outage)} (${describeLimit(limitMs)})`;
  const describeWait = (wait: Window): string => {
    const restarts = steps.filter(
      ({ node, fromMs, toMs }) =>
        node?.startsWith('broker') && toMs > wait.fromMs && fromMs < (wait.toMs ?? Infinity),
    );
    return restarts.length > 1
      ? `, through ${restarts.length} restarts of brokers. The rehearsal restarts them seconds apart, and each restart can make a group begin its rebalance again.`
      : ` ${where(wait)}. How long a group waits depends on its client library and its settings.`;
  };
  const writes = findLongestOutage(produce);
  const consume = getJudgedReads(run);
  const reads = consume && findLongestOutage(consume);
  const admin = run.admin && findLongestOutage(run.admin);
  const ofProducers =
    writes === null
      ? `${describeNoOutage('Writes', produce)}.`
      : `Writes to the test topic were ${describe(writes, limits.get('produce.longestMs'))}. A client that keeps retrying until the outage ends sees a delay instead of an error.`;
  const ofConsumers =
    reads === null
      ? `${describeNoOutage('Reads', consume ?? produce)}.`
      : `Reads from the test topic were ${describe(reads, limits.get('consume.longestMs'))}.`;
  const ofData = `Kafka acknowledged ${pluralize(safety.acknowledged, 'record')}. Lost: ${formatKnown(safety.lost, formatCount)}. Duplicated: ${formatKnown(safety.duplicates, formatCount)}.`;
  const rows = [
    ...askFeatures(run, ({ conclusion }, result) => conclusion && [conclusion(result)]).map(
      ([subject, clause]) => [subject, endSentence(clause)],
    ),
    ['Producers', ofProducers],
    ...(consume === null ? [] : [['Consumers', ofConsumers]]),
    ...describeRedeliveries(run).map((text) => ['Consumer groups', text]),
    ...(isMeasuredTopicFragile(run) ? [['New topics', aboutNewTopics]] : []),
    ...listFragileTopics(run).map((topic) => ['Your topics', describeTopic(topic)]),
    ...listAcceptedTopics(run).map((each) => [
      'Your topics',
      `Topic ${each.topic} was unavailable for up to ${formatDuration(getOutageMs(each))}. Your project file accepts that.`,
    ]),
    ...listGroupWaits(run).map(({ client, longest }) => [
      'Consumer groups',
      `A ${client} consumer group received no records for ${formatWindow(longest)}${describeWait(longest)}`,
    ]),
    ...(admin === null
      ? []
      : [['Admin tools', `Admin requests were unavailable for up to ${formatDuration(admin.atMostMs)}.`]]),
    ['Test records', ofData],
    ...(beforeAfter?.alarms ?? []).map((alarm) => ['Faults after the upgrade', alarm]),
  ];
  return tableSection({ title: 'What users will notice', heads: ['', ''], rows });
}

const aboutNewTopics =
  "With your brokers' default settings, a topic rejects writes while one of its brokers restarts.";

function describeTopic({ topic, replicationFactor, minIsr, offlineMs, refusedMs }: Topic): string {
  return replicationFactor === 1
    ? `Partitions of ${topic} were offline for up to ${formatDuration(offlineMs)}, because they have only one replica.`
    : `Topic ${topic} rejected writes for up to ${formatDuration(refusedMs)}, because it needs ${minIsr} of its ${replicationFactor} replicas in sync.`;
}

export function writeApplications(
  applications: ReturnType<typeof listApplications>,
  { from }: Pick<UpgradeRequest, 'from'>,
): Content {
  const clientNames: Record<string, string> = {
    platformatic: '@platformatic/kafka',
    java: `Java client of Kafka ${from}`,
    java4: `Java client of Kafka ${newestKafkaVersion}`,
  };
  const rows = applications.map(({ client, measured: { produce, longestSendMs, safety, errors } }) => [
    clientNames[client] ?? client,
    formatLongestOutage(produce),
    formatKnown(longestSendMs, formatDuration),
    ...[produce.ok, produce.fail, produce.unknown].map(formatCount),
    formatKnown(safety.lost, formatCount),
    formatKnown(safety.duplicates, formatCount),
    formatCounts(errors),
  ]);
  const heads = [
    ...['client', 'writes unavailable', 'longest send', 'acknowledged', 'failed', 'outcome unknown'],
    ...['lost', 'duplicates', 'errors'],
  ];
  const intervals = [...new Set(applications.map(({ intervalMs }) => intervalMs))].join(' or ');
  const about = `Each test client writes to every partition every ${intervals} ms, with the retries and timeouts of --client-config, or else the defaults of its client library.`;
  return rows.length > 0 && tableSection({ title: 'Test clients', heads, rows }, about);
}

/** These records are in the log only once, so they do not count as duplicated. */
const describeRedeliveries = ({ groups }: Pick<Run, 'groups'>): string[] =>
  Object.entries(groups).flatMap(([client, { safety }]) =>
    safety?.redelivered
      ? `The ${client} group received ${pluralize(safety.redelivered, 'record')} a second time.`
      : [],
  );
