/**
 * The rules that name causes. To add a cause, write its rule in a file of this folder, and list it here. The
 * compiler then asks for its wording in reports/objectives/cause-wording.ts.
 *
 * The first rule that fits a miss explains it, and the last rule of each list fits every miss. Programs read
 * the kinds and the evidence from `run --json`, so released names stay.
 */

import type { Risk } from '../../formats/risks.ts';
import { findBlockingTopic, type findHiddenWait } from './blocking-topic.ts';
import { findClientDelay, findSilentBroker } from './client-waits.ts';
import { findFragileTopics, findStandstill } from './cluster-weaknesses.ts';
import { findHangingApi } from './hanging-api.ts';
import { findBrokerSession, findSlowFollower, findSlowRequests } from './kafka-outage.ts';
import { findMirrorDamage } from './mirror-damage.ts';
import { findServiceDamage } from './service-damage.ts';
import { findServiceGrowth } from './service-growth.ts';
import { findServiceWait } from './service-wait.ts';
import { findDroppedRecords, findLostRecords } from './test-records.ts';
import { leaveOutageUnexplained, leaveUnexplained } from './unexplained.ts';
import type { explainUnjudged } from './unjudged.ts';

export const outageRules = {
  'blocking-topic': findBlockingTopic,
  'slow-requests': findSlowRequests,
  'client-delay': findClientDelay,
  'broker-session': findBrokerSession,
  'slow-follower': findSlowFollower,
  'silent-broker': findSilentBroker,
  'service-wait': findServiceWait,
  'unexplained-outage': leaveOutageUnexplained,
};

/** For all other expectations. */
export const unmetRules = {
  'lost-records': findLostRecords,
  'dropped-records': findDroppedRecords,
  'hanging-api': findHangingApi,
  'service-growth': findServiceGrowth,
  'service-damage': findServiceDamage,
  'mirror-damage': findMirrorDamage,
  'fragile-topics': findFragileTopics,
  standstill: findStandstill,
  'unmet-expectation': leaveUnexplained,
};

type Rules = typeof outageRules &
  typeof unmetRules & { 'hidden-wait': typeof findHiddenWait; unjudged: typeof explainUnjudged };

export type EvidenceByKind = { [Kind in keyof Rules]: NonNullable<ReturnType<Rules[Kind]>>['evidence'] } & {
  risk: Risk;
};
