/** Essentials that take away more nodes than a cluster can tolerate, so that Kafka must refuse requests. */
import { getTraits, isDuration } from '../../judge/numbers/measures.ts';
import { listFaults } from '../method.ts';
import type { Experiment } from './experiment.ts';

export const exceedsTolerance = ({ suites, method }: Experiment): boolean =>
  suites.includes('essentials') &&
  listFaults(method).some(
    ({ fault, target }) =>
      ['kill', 'stop', 'cut'].includes(fault) && /allOf|majorityOf|followersOf/.test(JSON.stringify(target)),
  );

const timesAfterHealing = ['recovery.afterHealingMs', 'service.resumedMs'];

/** Requests fail, and a correct service waits, refuses requests or exits. But it must not damage records. */
function staysValid(measure: string): boolean {
  if (isDuration(measure)) return timesAfterHealing.includes(measure);
  if (/\.(dropped|refused|unanswered|restarts)$/.test(measure)) return false;
  return getTraits(measure).countsRecords ?? /^(service|processes)\./.test(measure);
}

/** Leaves out the general limits that a team has written with a failover in mind. */
export function selectLimits(limits: Record<string, number>, experiment: Experiment): Record<string, number> {
  if (!exceedsTolerance(experiment)) return limits;
  return Object.fromEntries(Object.entries(limits).filter(([measure]) => staysValid(measure)));
}
