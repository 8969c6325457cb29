/** The outages that a team can have with the team's present timeouts, and the setting that decides each. */
import { getSurvivedPauseMs } from '../../model/cluster/failover.ts';
import {
  estimateGrantedSessionMs,
  estimateTakeoverMs,
  roundUp,
  type TimeoutId,
  type Values,
} from './estimates.ts';
import { brokerCrash, consumerCrash, type Failure, isHang } from './failures.ts';
import { estimateKafkaAlone, type Goal, listGoals } from './goals.ts';
import { isService, type Setting, type Situation } from './situation.ts';
import { listServiceSituations, listSituations, type Team } from './team.ts';
import { getTimeout, readValues } from './timeouts.ts';

export interface CurrentOutage {
  failure: Failure;
  situation: Situation;
  limitMs: number;
  /** The estimate that `recommend` shows, too. */
  atMostMs: number;
  /** Known only if the outage lasts until the session of a broker has expired. */
  atLeastMs: number | undefined;
  setting: Setting;
}

/** @throws UsageError if one of the team's timeouts is not a number */
export function listCurrentOutages(team: Team, maxOutageMs: number): CurrentOutage[] {
  // The timeouts of an unknown library would be a guess, but Kafka's own outages are the same for all.
  const known = listSituations(team).filter(({ library }) => library !== 'other');
  const situations: Situation[] = known.length > 0 ? known : [{ ...team, library: 'java', owners: [] }];
  const outages = situations.flatMap((situation) =>
    listGoals(situation, maxOutageMs)
      .filter(({ failure }) => isEstimated(failure, situation))
      .map((goal) =>
        situation.owners.length > 0 ? goal : { ...goal, estimate: estimateKafkaAlone(goal.failure) },
      )
      .map((goal) => describeOutage(goal, situation)),
  );
  return lacksServiceLibrary(team) ? [...outages, ...listTakeovers(situations[0]!, maxOutageMs)] : outages;
}

/** Most outages of such a service cannot be estimated. */
const lacksServiceLibrary = (team: Team): boolean =>
  Boolean(team.hasService) && listServiceSituations(team).every(({ library }) => library === 'other');

/** With any library, a crashed consumer costs its session, if the brokers or the client file set that. */
function listTakeovers(ofClients: Situation, maxOutageMs: number): CurrentOutage[] {
  const situation = { ...ofClients, owners: ['service'] };
  const { role, key, name } = getTimeout('groupSession').find(situation)!;
  const written = situation.settings.consumer ?? {};
  if (role === 'consumer' && !(key in written || name in written)) return [];
  return listGoals(situation, maxOutageMs)
    .filter(({ failure }) => failure === consumerCrash)
    .map((goal) => describeOutage(goal, situation));
}

/** Whether the failure concerns Kafka, the team's clients or its service. */
export function isEstimated(failure: Failure, situation: Situation): boolean {
  if (failure.isOfService) return isService(situation);
  return situation.owners.length > 0 || !(isHang(failure) || failure.isOfConsumer);
}

export function describeOutage(goal: Goal, situation: Situation): CurrentOutage {
  const { failure, limitMs, estimate } = goal;
  const values = readValues(situation);
  const timeout = findDecisiveTimeout(goal, values, situation);
  return {
    failure,
    situation,
    limitMs,
    atMostMs: roundUp(estimate(values, situation)),
    atLeastMs: timeout === 'brokerSession' ? estimateEarliestExpiryMs(values, situation) : undefined,
    setting: getTimeout(timeout).find(situation)!,
  };
}

/** The timeouts with which clients can prolong an outage after a crash. */
const clientWaits: readonly TimeoutId[] = ['groupSession', 'fetchWait', 'producerBackoff', 'consumerBackoff'];

function findDecisiveTimeout(
  { failure, limitMs, estimate }: Goal,
  values: Values,
  situation: Situation,
): TimeoutId {
  const findLongest = (ids: readonly TimeoutId[]): TimeoutId | undefined =>
    ids.toSorted((a, b) => values[b] - values[a])[0];
  if (isHang(failure)) return findLongest(['producerRequest', 'consumerRequest'])!;
  if (failure.isOfConsumer && estimate(values, situation) === estimateTakeoverMs(values, situation))
    return 'groupSession';
  if (failure.cause !== brokerCrash.cause || estimateKafkaAlone(failure)(values, situation) > limitMs)
    return failure.cause.timeout;
  const hasEffect = (id: TimeoutId): boolean =>
    estimate({ ...values, [id]: 10 * values[id] }, situation) !== estimate(values, situation);
  return findLongest(clientWaits.filter(hasEffect)) ?? failure.cause.timeout;
}

/** The broker fails just before its next heartbeat. */
const estimateEarliestExpiryMs = (values: Values, situation: Situation): number =>
  getSurvivedPauseMs(
    estimateGrantedSessionMs(values, situation),
    situation.mode === 'zk' ? undefined : values.brokerHeartbeat,
  );
