/** A client or the service was unavailable for longer than Kafka, because of its library. */

import { isAboutWaiting } from '../../../features/service/causes/index.ts';
import { findLongestPart, getOwnMs } from '../../../model/history/measures/delays/own-time.ts';
import type { Delay, DelayPart } from '../../../model/history/measures/delays/schema.ts';
import { brokerHang } from '../../analysis/timeouts/failures.ts';
import { splitMeasure } from '../../extensions/installed.ts';
import { hasSilentLeader } from '../failover.ts';
import type { Explanation, OutageMiss } from '../misses.ts';
import { findTimeoutName } from '../remedy.ts';
import { isKafkaOutage } from './kafka-outage.ts';
import { isAboutOutputDelay } from './service-wait.ts';

/** The history shows what the client waited for. */
export function findClientDelay({
  run,
  client,
  expectation,
}: OutageMiss): Explanation<DelayPart & Pick<Delay, 'does'>> | undefined {
  const isOfHealthCheck = splitMeasure(expectation.measure).part === 'serviceHealth';
  const [evidence] = run.delays
    .filter((delay) => (delay.does === 'serves' ? isOfHealthCheck : delay.client === client))
    .sort((a, b) => getOwnMs(b) - getOwnMs(a))
    .flatMap((delay) => {
      const longest = findLongestPart(delay);
      return longest && longest.cause !== 'unknown' ? { ...longest, does: delay.does } : [];
    });
  return evidence && { evidence, key: [evidence.cause, evidence.setting] };
}

/** Only the probe shows that a leader did not respond, so this cause is probable. */
export function findSilentBroker(miss: OutageMiss): Explanation<{ setting: string | undefined }> | undefined {
  if (isKafkaOutage(miss) || !hasSilentLeader(miss.run)) return undefined;
  if (isAboutOutputDelay(miss) && miss.run.service?.causes.some(isAboutWaiting)) return undefined;
  const setting = findTimeoutName(brokerHang, miss);
  return { evidence: { setting }, key: [setting] };
}
