import { formatDuration } from '../../../base/text/words.ts';
import type { JudgedContext } from '../../../judge/extensions/context.ts';
import type { Answer } from '../../../judge/extensions/view.ts';
import { isOngoing } from '../../../model/history/measures/outages.ts';
import type { Availability } from '../../../model/history/measures/windows.ts';
import { hasEarlyHealthOutage, hasUnjudgedHealthOutage } from './summary.ts';

export function answerHealth(serviceHealth: Availability, run: JudgedContext): Omit<Answer, 'subject'> {
  const { longestMs, unavailableMs, partitions } = serviceHealth;
  if (longestMs === null) return { text: 'not measured', isHarmed: false };
  if (longestMs === 0) return { text: 'no outage', isHarmed: false };
  const { length } = partitions.flatMap(({ windows }) => windows);
  const total = `${isOngoing(serviceHealth) ? 'at least ' : ''}${formatDuration(unavailableMs ?? longestMs)}`;
  const notes = [
    length > 1 && `The longest of ${length} outages lasted ${formatDuration(longestMs)}.`,
    hasEarlyHealthOutage({ ...run, serviceHealth }) && 'The service already had an outage before the fault.',
    isOngoing(serviceHealth) && 'The service had not recovered when the run ended.',
    hasUnjudgedHealthOutage({ ...run, serviceHealth }) &&
      'No limit is set, so this outage cannot fail the run. Set one with --max-outage.',
  ];
  return {
    text: `unavailable for ${total}${length > 1 ? ' in total' : ''}`,
    note: notes.filter(Boolean).join(' '),
    isHarmed: true,
  };
}
