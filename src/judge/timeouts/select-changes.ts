/** Which part of the advice some outages need. */
import type { Advice, Outage } from './advise.ts';
import type { Change } from './change.ts';
import { constrainCluster } from './cluster-rules.ts';
import { listCompanions } from './constraints.ts';
import { roundUp, type TimeoutId, type Values } from './estimates.ts';
import { isHang } from './failures.ts';
import { addSafeguards } from './safeguards.ts';
import { getRecovery, type Setting, type Situation } from './situation.ts';
import { findLeast, getTimeout, readValues, timeouts } from './timeouts.ts';

type Timeouts = readonly TimeoutId[];

/** No other timeout relies on a shorter value of these. The rest is safe only as a whole. */
const separable: readonly Timeouts[] = [
  ['groupSession'],
  // A transaction has to outlast a slow follower.
  ['transaction', 'transactionCleanup', 'streamsCommit', 'replicaLag'],
  ['brokerRequest', 'brokerConnection', 'metadataAge'],
];

const ofFailover: Timeouts = ['quorumFetch', 'brokerHeartbeat', 'brokerSession'];
const ofRequests: Timeouts = [
  'producerRequest',
  'consumerRequest',
  'producerConnection',
  'consumerConnection',
  'coordinatorQuery',
];

function reset(values: Values, ids: Timeouts, situation: Situation): Values {
  const current = readValues(situation);
  return { ...values, ...Object.fromEntries(ids.map((id) => [id, current[id]])) };
}

const findSettings = (ids: Timeouts, situation: Situation): Setting[] =>
  ids.flatMap((id) => getTimeout(id).find(situation) ?? []);

const isAmong = ({ role, key }: Setting, settings: readonly Setting[]): boolean =>
  settings.some((each) => each.role === role && each.key === key);

/** The settings of the cluster that already allow these values. */
const listSufficientSettings = (values: Values, situation: Situation): Setting[] =>
  constrainCluster(values, situation).flatMap(({ find, atLeast = 0, atMost = Infinity }) => {
    const found = find(situation);
    return found.current >= atLeast && found.current <= atMost ? found : [];
  });

/** The changes that these outages need, together with those that must not be applied without them. */
export function selectChanges({ situation, values, changes }: Advice, outages: readonly Outage[]): Change[] {
  const isNeeded = (ids: Timeouts): boolean => {
    const without = reset(values, ids, situation);
    return (
      ids.some(
        (id) =>
          values[id] > without[id] || without[id] > (getTimeout(id).most?.(values, situation) ?? Infinity),
      ) || outages.some(({ estimate }) => estimate(without, situation) > estimate(values, situation))
    );
  };
  const unneeded = separable.filter((ids) => !isNeeded(ids)).flat();
  const omitted = [
    ...findSettings(unneeded, situation),
    ...listSufficientSettings(reset(values, unneeded, situation), situation),
  ];
  const selected = changes.filter(
    (each) => !(each.isForTransactions && unneeded.includes('transaction')) && !isAmong(each, omitted),
  );
  return addSafeguards(selected, situation);
}

/** Also leaves out whatever the service can do without, beginning with the settings of the cluster. */
export function selectServiceChanges(advice: Advice, outages: readonly Outage[]): Change[] {
  const { situation } = advice;
  const changes = selectChanges(advice, outages);
  const hasHung = outages.some(({ failure }) => isHang(failure));
  const isOfConsumer = outages.every(({ failure }) => failure.isOfConsumer);
  // The session of such a consumer has to outlast its requests to a silent coordinator.
  const hasNewSession = changes.some((each) => isAmong(each, findSettings(['groupSession'], situation)));
  const needsRequests = hasHung || (hasNewSession && !getRecovery(situation).canLoseMembership);
  const optional: Timeouts[] = [ofFailover];
  if (!needsRequests) optional.push(ofRequests, ['fetchWait']);
  if (isOfConsumer) optional.push(['producerBackoff', 'consumerBackoff']);

  let { values } = advice;
  const omitted: Setting[] = [];
  // The shorter failover may be needed only by request timeouts that are left out, so it gets a second try.
  for (const ids of [...optional, ofFailover]) {
    const without = reset(values, ids, situation);
    if (!isSufficient(without, advice, outages)) continue;
    values = without;
    omitted.push(...findSettings(ids, situation));
  }
  omitted.push(...listSufficientSettings(values, situation));
  const hasShorterRequests = ofRequests.some((id) => values[id] < readValues(situation)[id]);
  if (!hasHung && !hasShorterRequests)
    omitted.push(...listCompanions(situation).map(({ find }) => find(situation)));
  const selected = changes.filter((each) => !isAmong(each, omitted));
  const endSooner = selected.some(({ key, needs }) => key !== 'retries' && needs?.includes('retries'));
  const needsRetries = !isOfConsumer || hasShorterRequests || endSooner;
  return addSafeguards(
    selected.filter(({ key }) => needsRetries || key !== 'retries'),
    situation,
  );
}

/** Whether the outages meet their limits, no other one gets worse, and no new value becomes too short. */
function isSufficient(values: Values, advice: Advice, suffered: readonly Outage[]): boolean {
  const { situation } = advice;
  const current = readValues(situation);
  return (
    timeouts.every(
      (each) => values[each.id] === current[each.id] || values[each.id] >= findLeast(each, values, situation),
    ) &&
    advice.outages.every((outage) => {
      const { estimate, limitMs, advisedMs, currentMs } = outage;
      return (
        roundUp(estimate(values, situation)) <=
        Math.max(limitMs, advisedMs, suffered.includes(outage) ? 0 : currentMs)
      );
    })
  );
}
