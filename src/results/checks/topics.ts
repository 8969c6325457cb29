/** Checks that every topic can be written while a single broker restarts. */

import { formatDuration, shortenList } from '../../text/words.ts';
import { getOutageMs, isMeasuredTopicFragile, listFragileTopics, type Topic } from '../fragile-topics.ts';
import type { MeasuredRun } from '../measures.ts';
import type { Check } from './check.ts';
import { findLongestOutage, formatWindow } from './unavailability.ts';

export function checkTopics(run: MeasuredRun): Check {
  const title = 'Topics writable while one broker restarts';
  const { replicationFactor, minIsr } = run.workload;
  const failures = [...findMeasuredTopic(run), ...describeFragileTopics(listFragileTopics(run))];
  const advice = 'Give each topic more replicas than its min.insync.replicas, and rehearse again.';
  if (failures.length > 0) return { title, passed: false, finding: failures.join('; '), failures, advice };
  if (replicationFactor === undefined) return { title, passed: null, finding: 'unknown' };
  const yours = run.otherTopics === null ? 'yours were not rehearsed (--topics)' : 'and all of yours';
  const finding = `the test topic, with ${replicationFactor} replicas, of which writes need ${minIsr}; ${yours}`;
  const gaps = run.otherTopics === null ? [{ subject: 'your topics', reason: 'there was no --topics' }] : [];
  return { title, passed: true, finding, gaps };
}

function findMeasuredTopic(run: MeasuredRun): string[] {
  if (!isMeasuredTopicFragile(run)) return [];
  const { produce, workload } = run;
  const { replicationFactor, minIsr } = workload;
  const longest = findLongestOutage(produce);
  const here = longest === null ? '' : `, here for ${formatWindow(longest)}`;
  return [
    replicationFactor === 1
      ? `default.replication.factor=1 gives topics one replica, and nobody can use them while its broker restarts${here}`
      : `min.insync.replicas=${minIsr} needs all ${replicationFactor} replicas of a topic, so each restart of a broker stops writes${here}`,
  ];
}

/** One phrase for each cause: "legacy: 1 replica, so offline at each restart of its broker, here for up to 15.0 s". */
export function describeFragileTopics(topics: readonly Topic[]): string[] {
  const describeCause = ({ replicationFactor, minIsr }: Topic) =>
    replicationFactor === 1
      ? '1 replica, so offline at each restart of its broker'
      : `${minIsr} of ${replicationFactor} replicas needed, so no writes at each restart of a broker`;
  return [...Map.groupBy(topics, describeCause)].map(([cause, same]) => {
    const longestMs = Math.max(...same.map(getOutageMs));
    const names = shortenList(same.map(({ topic }) => topic).join(', '));
    return `${names}: ${cause}, here for up to ${formatDuration(longestMs)}`;
  });
}
