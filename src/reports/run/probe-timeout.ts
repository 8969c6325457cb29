/**
 * The probe times out early and then looks up the leader again. A client with default settings keeps waiting
 * for a broker that does not respond, so its outage is longer. This file has the warning about that.
 */

import { labelRows, type Row } from '../../base/document/blocks.ts';
import { defaultRequestTimeoutMs, hasSilentLeader } from '../../judge/diagnosis/failover.ts';
import { getCircumstances } from '../../judge/extensions/job.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { computeSpread } from '../../judge/numbers/repeats.ts';
import { listJudgedOutages } from '../../judge/verdicts/objectives/limits.ts';
import { formatTime, getLongestOutage } from '../../model/history/measures/outages.ts';
import { defaultProbeTimeoutMs } from '../../model/history/measures/workload.ts';

const formatSeconds = (ms: number) => `${ms / 1_000} s`;

/** @param runs for which `hasSilentLeader` is true */
export function warnOfSilentLeader(runs: readonly Run[]): string {
  const timeouts = [...new Set(runs.map(({ workload }) => formatSeconds(workload.probeTimeoutMs)))];
  const hasClients = runs.every(({ clients }) => Object.keys(clients).length > 0);
  // `watch` cannot run Java clients, and does not know which library the team uses.
  const option = runs.some((run) => getCircumstances(run).isUsersCluster)
    ? '--client or --service-command'
    : '--client java';
  return [
    `Outages were measured with a ${timeouts.join(' or ')} client timeout.`,
    `Clients with default settings can wait ${formatSeconds(defaultRequestTimeoutMs)} or more for a leader that does not respond.${hasClients ? '' : ` Measure their outage with ${option}.`}`,
  ].join(' ');
}

/**
 * "writes were unavailable for 31.7 s with java, 72.3 s with kafkajs": the medians of repeated runs. Empty
 * without client libraries.
 */
export function describeClientOutages(runs: readonly Run[]): string[] {
  const byClient = Map.groupBy(
    runs.flatMap(({ clients }) => Object.entries(clients)),
    ([name]) => name,
  );
  const outages = [...byClient].flatMap(([name, measured]) => {
    const spread = computeSpread(measured.map(([, { produce }]) => getLongestOutage(produce)));
    return spread === undefined ? [] : `${formatTime(spread.median)} with ${name}`;
  });
  return outages.length === 0 ? [] : [`writes were unavailable for ${outages.join(', ')}`];
}

export function summarizeProbeTimeout(run: Run): Row[] {
  // A verdict on the team's own clients or service does not rest on the probe.
  const isTeamJudged =
    listJudgedOutages(run).some(({ party }) => party !== 'kafka') && run.objectives !== undefined;
  if (isTeamJudged || !hasSilentLeader(run)) return labelRows('Probe timeout', describeOtherTimeout(run));
  return [
    ['Client timeout', warnOfSilentLeader([run])],
    ...labelRows('Client libraries', describeClientOutages([run])),
  ];
}

/** A probe that waits longer for a response can notice later that the cluster is back. */
function describeOtherTimeout({ workload: { probeTimeoutMs }, errors }: Run): string[] {
  const hasWaited = errors.CLIENT_TIMEOUT !== undefined || errors.UNANSWERED !== undefined;
  if (probeTimeoutMs <= defaultProbeTimeoutMs || !hasWaited) return [];
  const [used, standard] = [probeTimeoutMs, defaultProbeTimeoutMs].map(formatSeconds);
  return [`${used} instead of the default ${standard}, which can make the measured outages longer`];
}
