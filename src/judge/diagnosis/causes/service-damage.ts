/** The service did not process each input as it promises. */
import { findDamage, type ServiceDamage } from '../../../features/service/failure.ts';
import { splitMeasure } from '../../extensions/installed.ts';
import type { SettingChange } from '../changes.ts';
import type { Explanation, Miss } from '../misses.ts';
import { isAboutOutputDelay } from './service-wait.ts';

const readCommitted: SettingChange = {
  target: 'consumer',
  owner: 'service',
  name: 'isolation.level',
  value: 'read_committed',
};

export function findServiceDamage(miss: Miss): Explanation<ServiceDamage> | undefined {
  const { service } = miss.run;
  const { part, field } = splitMeasure(miss.expectation.measure);
  const isAboutTime = isAboutOutputDelay(miss) || field === 'requests.longestMs';
  if (service === null || part !== 'service' || isAboutTime) return undefined;
  const evidence = findDamage(service, miss.run.objectives?.traits?.serviceClient);
  const readsCommitted = service.clients?.some(({ isReadCommitted }) => isReadCommitted);
  const { worst, causes, lostIn, duplicatedIn, isReordered } = evidence;
  const isTotal = field === 'violations';
  return {
    evidence,
    key: [
      ...new Set([
        ...(isTotal ? worst : ['limit', field]),
        isReordered && 'reordered',
        ...causes.map(({ kind }) => kind),
      ]),
      ...lostIn.map((sink) => `lost:${sink}`),
      ...duplicatedIn.map((sink) => `duplicated:${sink}`),
    ],
    changes: isTotal && service.aborted && !readsCommitted ? [readCommitted] : [],
  };
}
