/** Essentials whose fault alone breaks some limits, such as by stopping more nodes than Kafka tolerates. */

import { getTraits, isDuration } from '../../judge/numbers/measures.ts';
import { hasEffect } from '../../model/history/fault-effects.ts';
import { hasTarget } from '../fault-use.ts';
import { allSteps, listFaults } from '../method.ts';
import type { Experiment } from './experiment.ts';

export const exceedsTolerance = ({ suites, method }: Experiment): boolean =>
  suites.includes('essentials') &&
  listFaults(method).some(
    (use) =>
      ['kill', 'stop', 'cut'].includes(use.fault) && hasTarget(use, ['allOf', 'majorityOf', 'followersOf']),
  );

export const dropsQuorum = ({ method }: Experiment): boolean =>
  listFaults(method).some((use) => hasTarget(use, ['majorityOf']));

/** It takes one broker away, and expects the others to take over. */
export const needsFailover = ({ forcesOutage, method }: Experiment): boolean =>
  !forcesOutage &&
  (allSteps(method).some((step) => step.do === 'restart-brokers') ||
    listFaults(method).some(
      ({ fault }) =>
        hasEffect(fault, 'ends the process') || hasEffect(fault, 'freezes') || fault === 'partition',
    ));

const timesAfterHealing = ['recovery.afterHealingMs', 'recovery.afterStartMs', 'service.resumedMs'];

/** Requests fail, and a correct service waits, refuses requests or exits. But it must not damage records. */
function staysValid(measure: string): boolean {
  if (isDuration(measure)) return timesAfterHealing.includes(measure);
  if (/\.(dropped|refused|unanswered|restarts)$/.test(measure)) return false;
  return getTraits(measure).countsRecords ?? /^(service|processes)\./.test(measure);
}

const addsLatency = ({ suites, method }: Experiment): boolean =>
  suites.includes('essentials') && listFaults(method).some(({ fault }) => fault === 'latency');

/** Leaves out the general limits that a team has written with a failover in mind. */
export function selectLimits(limits: Record<string, number>, experiment: Experiment): Record<string, number> {
  const applies = (measure: string): boolean =>
    exceedsTolerance(experiment)
      ? staysValid(measure)
      : !(addsLatency(experiment) && /latency/i.test(measure));
  return Object.fromEntries(Object.entries(limits).filter(([measure]) => applies(measure)));
}
