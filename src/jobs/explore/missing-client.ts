/**
 * Finds a client that does not come back after the faults: one of `--client`, its consumer group, or the
 * service of `--service-command`.
 */

import { sum } from 'd3-array';
import { formatDuration } from '../../base/text/words.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { isOverloaded } from '../../judge/verdicts/outcomes.ts';
import { isOngoing } from '../../model/history/measures/outages.ts';
import type { Experiment } from '../../runner/experiment/experiment.ts';

/** As long as the cluster may need. Some libraries pause for a minute before they try again. */
export const backWithinMs = 120_000;
/**
 * How long a run watches the healthy cluster to be certain: a little longer, because stalls of the test
 * machine do not count.
 */
export const observeMs = 130_000;
/** Most clients are back by then, so that few schedules have to run again. */
const usuallyBackWithinMs = 10_000;
/** Long enough to see that each client works before the faults. */
const steadyMs = 3_000;
/** Clients that work pause for less. */
const noticeableMs = 5_000;

/** What a client has to do again, as an expectation. */
export interface ClientActivity {
  name: string;
  /** Its longest outage. */
  measure: string;
}

interface MissingClient {
  activity: ClientActivity;
  what: string;
  /**
   * `early`: it may come back later. `disturbed`: the faults may not be the reason. `none`: it does not come
   * back.
   */
  doubt: 'none' | 'early' | 'disturbed';
}

/** Gives the clients of an experiment, if it has any, the time to work before the faults and after them. */
export function giveClientsTime(experiment: Experiment): Experiment {
  const { applications, serviceHealth } = experiment.workload;
  if (applications.length === 0 && serviceHealth === undefined) return experiment;
  return { ...experiment, steadyMs, recoveryMs: Math.max(experiment.recoveryMs, usuallyBackWithinMs) };
}

/** @returns the client that is missing with the least doubt */
export function findMissingClient(run: Run): MissingClient | undefined {
  const missing = listClientActivities(run).flatMap(
    ({ who, does, measure, availability }): MissingClient[] => {
      const absentMs = measureAbsence(run, availability, does);
      if (absentMs < noticeableMs) return [];
      const disturbance = explainDisturbance(run, availability);
      const doubt = disturbance !== undefined ? 'disturbed' : absentMs < backWithinMs ? 'early' : 'none';
      const reason =
        doubt === 'none'
          ? ''
          : `; inconclusive: ${disturbance ?? 'the client may need more time to recover'}`;
      const what = `${who} did not ${does} for ${formatDuration(absentMs)}, although the cluster was healthy${reason}`;
      return [{ activity: { name: `${who} can ${does} again`, measure }, what, doubt }];
    },
  );
  const findWith = (wanted: MissingClient['doubt']) => missing.find(({ doubt }) => doubt === wanted);
  return findWith('none') ?? findWith('early') ?? findWith('disturbed');
}

type Verb = 'write' | 'read' | 'answer';

interface MeasuredActivity {
  who: string;
  does: Verb;
  measure: string;
  availability: Run['produce'];
}

function listClientActivities({ workload, clients, groups, serviceHealth }: Run): MeasuredActivity[] {
  const list = (
    activity: Omit<MeasuredActivity, 'availability'>,
    availability: Run['produce'] | null | undefined,
  ) => (availability ? [{ ...activity, availability }] : []);
  return [
    ...workload.applications.flatMap(({ client }) => [
      ...list(
        { who: client, does: 'write', measure: `clients.${client}.produce.longestMs` },
        clients[client]?.produce,
      ),
      ...list(
        { who: `the ${client} group`, does: 'read', measure: `groups.${client}.longestMs` },
        groups[client],
      ),
    ]),
    ...list({ who: 'your service', does: 'answer', measure: 'serviceHealth.longestMs' }, serviceHealth),
  ];
}

/**
 * How long a client was not served at the end of a run while the cluster was healthy, without stalls of the
 * test machine.
 */
function measureAbsence({ healed, harness }: Run, { partitions }: Run['produce'], does: Verb): number {
  if (healed === null || partitions.length === 0) return 0;
  const absences = partitions.map(({ windows }) => {
    const outage = windows.find(({ ongoing }) => ongoing);
    if (outage === undefined) return 0;
    const sinceMs = Math.max(outage.fromMs, healed.atMs);
    const stalls = harness.stalls.map(({ fromMs, toMs }) => Math.max(0, toMs - Math.max(fromMs, sinceMs)));
    return outage.fromMs + outage.atMostMs - sinceMs - sum(stalls);
  });
  // A group that still reads another partition is only slow.
  return does === 'read' ? Math.min(...absences) : Math.max(...absences);
}

/** Why a client may be missing for another reason than the faults. */
function explainDisturbance(run: Run, { ok }: Run['produce']): string | undefined {
  const { faults, harness, produce, consume } = run;
  if (faults.length === 0) return 'no fault was injected';
  if (ok === 0) return 'the client had no successful operation, even before the faults';
  if (isOverloaded(run) || harness.noiseBeforeFault.length > 0) return 'the test machine was too busy';
  if (isOngoing(produce) || (consume !== null && isOngoing(consume))) return 'the probe was also unavailable';
  return undefined;
}
