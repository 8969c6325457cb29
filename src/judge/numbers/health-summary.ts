/** The rows of a run's summary about the user's service (`--service-health`). */

import { hasMaximum } from '../../base/text/quantity.ts';
import { formatDuration } from '../../base/text/words.ts';
import { formatOutage, isOngoing } from '../../model/history/measures/outages.ts';
import type { Availability } from '../../model/history/measures/windows.ts';
import type { Circumstances, JudgedContext } from '../extensions/context.ts';
import { type Answer, inTable, row, type SummaryRow } from '../extensions/view.ts';

type RunWithHealth = JudgedContext & { serviceHealth: Availability | null };

export const healthOutageLabel = 'Service unavailable';
export const noHealthLimit = 'no limit is set, so an outage of the service cannot fail the run';
export const healthLimitAdvice = 'set one with --max-outage';

/** Whether the service had an outage that nothing judged. */
export function hasUnjudgedHealthOutage(
  { serviceHealth, expectations }: RunWithHealth,
  { isUsersCluster, maxOutageMs }: Circumstances,
): boolean {
  if (!serviceHealth?.longestMs) return false;
  if (isUsersCluster) return maxOutageMs === undefined;
  return !expectations.some(
    ({ measure, bound }) => measure?.startsWith('serviceHealth.') && hasMaximum(bound),
  );
}

export const earlyHealthOutage =
  'the service already had an outage before the fault, so the fault may not be the cause';

/** An outage starts at the last success, which is a little before the fault that caused it. */
const leadMs = 2_000;

export function hasEarlyHealthOutage({ serviceHealth, faults: [first] }: RunWithHealth): boolean {
  if (serviceHealth === null || first === undefined) return false;
  return serviceHealth.partitions.some(({ windows }) =>
    windows.some(({ fromMs }) => fromMs < first.injectedAtMs - leadMs),
  );
}

/** "35.5 s (the longest of 2 outages, 50.0 s in total)". */
export function describeHealthOutages(serviceHealth: Availability): string {
  const { length } = serviceHealth.partitions.flatMap(({ windows }) => windows);
  const longest = `${formatOutage(serviceHealth)}${isOngoing(serviceHealth) ? ', still unavailable when the run ended' : ''}`;
  if (length < 2 || serviceHealth.unavailableMs === null) return longest;
  return `${longest} (the longest of ${length} outages, ${formatDuration(serviceHealth.unavailableMs)} in total)`;
}

export function summarizeHealth(
  serviceHealth: Availability,
  context: JudgedContext,
  circumstances: Circumstances,
): SummaryRow[] {
  const run = { ...context, serviceHealth };
  // A table has only the longest outage.
  const isInTable = serviceHealth.unavailableMs === serviceHealth.longestMs;
  return [
    row('service-outage', healthOutageLabel, describeHealthOutages(serviceHealth), isInTable ? inTable : {}),
    row('service-health', 'Service health', hasEarlyHealthOutage(run) ? earlyHealthOutage : []),
    row(
      'service-limit',
      'Service limit',
      hasUnjudgedHealthOutage(run, circumstances) ? `${noHealthLimit}; ${healthLimitAdvice}` : [],
    ),
  ].map((each) => ({ ...each, isEssential: true }));
}

export function answerHealth(
  serviceHealth: Availability,
  run: JudgedContext,
  circumstances: Circumstances,
): Omit<Answer, 'subject'> {
  const { longestMs, unavailableMs, partitions } = serviceHealth;
  if (longestMs === null) return { text: 'not measured', isHarmed: false };
  if (longestMs === 0) return { text: 'no outage', isHarmed: false };
  const { length } = partitions.flatMap(({ windows }) => windows);
  const total = `${isOngoing(serviceHealth) ? 'at least ' : ''}${formatDuration(unavailableMs ?? longestMs)}`;
  const notes = [
    length > 1 && `The longest of ${length} outages lasted ${formatDuration(longestMs)}.`,
    hasEarlyHealthOutage({ ...run, serviceHealth }) && 'The service already had an outage before the fault.',
    isOngoing(serviceHealth) && 'The service had not recovered when the run ended.',
    hasUnjudgedHealthOutage({ ...run, serviceHealth }, circumstances) &&
      'No limit is set, so this outage cannot fail the run. Set one with --max-outage.',
  ];
  return {
    text: `unavailable for ${total}${length > 1 ? ' in total' : ''}`,
    note: notes.filter(Boolean).join(' '),
    isHarmed: true,
  };
}
