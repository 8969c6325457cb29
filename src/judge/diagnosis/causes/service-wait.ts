/** The service had no output, and its requests, its group or its transactions show why. */

import { isStandstill } from '../../../features/service/causes/index.ts';
import { findWaits, type ServiceWaits } from '../../../features/service/failure.ts';
import type { Explanation, Miss } from '../misses.ts';
import { isKafkaOutage } from './kafka-outage.ts';

export const isAboutOutputDelay = ({ expectation: { measure } }: Miss): boolean =>
  measure === 'service.silenceMs' || measure === 'service.slowestMs';

export function findServiceWait(miss: Miss): Explanation<ServiceWaits> | undefined {
  const { service } = miss.run;
  if (service === null || !isAboutOutputDelay(miss) || isKafkaOutage(miss)) return undefined;
  const evidence = findWaits(service, miss.run.objectives?.traits?.serviceClient);
  const { causes, blindMs, hasWaitedForMember } = evidence;
  const key = [
    ...new Set(causes.map(({ kind }) => kind)),
    blindMs !== undefined && 'slow-query',
    hasWaitedForMember && 'rejoin',
  ];
  if (!key.some(Boolean)) return undefined;
  return { evidence, key, ...(causes.some(isStandstill) && { changes: [] }) };
}
