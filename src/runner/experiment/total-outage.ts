/** Essentials that take all of Kafka away. */
import { isDuration } from '../../judge/numbers/measures.ts';
import { listFaults, type Step } from '../method.ts';
import type { Experiment } from './experiment.ts';

export const stopsAllBrokers = (method: readonly Step[]): boolean =>
  listFaults(method).some(
    ({ fault, target }) => ['kill', 'cut'].includes(fault) && JSON.stringify(target).includes('allOf'),
  );

/** Without any broker, a correct service waits, refuses requests or exits. */
const isUnavoidable = (measure: string): boolean =>
  (isDuration(measure) && measure !== 'service.resumedMs') ||
  /\.(dropped|refused|unanswered|restarts)$/.test(measure);

/** Leaves out the general limits that a team has written with a failover in mind. */
export function selectLimits(
  limits: Record<string, number>,
  { suites, method }: Experiment,
): Record<string, number> {
  if (!suites.includes('essentials') || !stopsAllBrokers(method)) return limits;
  return Object.fromEntries(Object.entries(limits).filter(([measure]) => !isUnavoidable(measure)));
}
