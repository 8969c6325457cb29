/** The outages that the advice has to keep within a limit. */
import type { Party } from '../extensions/feature.ts';
import { findLimit } from '../formats/find-limit.ts';
import type { Estimate, Values } from './estimates.ts';
import { brokerCrash, brokerHang, type Failure, listEssentials, listLimitedFailures } from './failures.ts';
import type { Situation } from './situation.ts';

export interface Goal {
  failure: Failure;
  limitMs: number;
  estimate: Estimate;
  /** It concerns only Kafka's own part of the outage, which has a lower limit than the clients have. */
  isOfKafka?: true;
}

/** Clients that add nothing to an outage of Kafka. */
const promptClients: Partial<Values> = {
  producerBackoff: 0,
  consumerBackoff: 0,
  fetchWait: 500,
  groupSession: Infinity,
};

export const estimateKafkaAlone =
  ({ estimate }: Failure): Estimate =>
  (values, situation) =>
    estimate({ ...values, ...promptClients }, { ...situation, library: 'java' });

export function listGoals(situation: Situation, maxOutageMs: number): Goal[] {
  const objectives = { maxOutageMs, accepted: situation.accepted };
  // An outage may last longer only if that is accepted for everyone who waits, in each experiment.
  const findLowest = (failures: readonly Failure[], parties: readonly Party[]): number =>
    Math.min(
      ...parties.flatMap((party) =>
        failures
          .flatMap((failure) => listEssentials(failure, party))
          .map((experiment) => findLimit(objectives, experiment, party)!),
      ),
    );
  return listLimitedFailures(situation).flatMap((failure): Goal[] => {
    const limitMs = findLowest([failure], listWaitingParties(failure, situation));
    const goal = { failure, limitMs, estimate: failure.estimate };
    if (failure.isOfService || failure.isOfConsumer || failure === brokerHang) return [goal];
    // To Kafka, a broker that hangs is one that has crashed.
    const ofKafkaMs = findLowest(failure === brokerCrash ? [failure, brokerHang] : [failure], ['kafka']);
    if (ofKafkaMs >= limitMs) return [goal];
    return [goal, { failure, limitMs: ofKafkaMs, estimate: estimateKafkaAlone(failure), isOfKafka: true }];
  });
}

export function listWaitingParties({ isOfService }: Failure, { owners, hasService }: Situation): Party[] {
  if (isOfService) return ['service'];
  if (owners.length === 0) return [hasService ? 'service' : 'clients'];
  return owners.map((owner) => (owner === 'service' ? 'service' : 'clients'));
}
