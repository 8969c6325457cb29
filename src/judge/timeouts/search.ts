/** Finds the values that meet the team's limits, and that are as close to its current values as possible. */

import { memoizeByObject } from '../../base/memoize.ts';
import { readsClientFile } from '../../model/cluster/libraries/index.ts';
import { librdkafkaHomonyms } from '../../model/cluster/libraries/librdkafka.ts';
import { findFixedMaximumMs } from './cluster-rules.ts';
import { roundUp, type Values } from './estimates.ts';
import { slowFollower } from './failures.ts';
import { listGoals } from './goals.ts';
import { isPermitted, respectMinimum } from './providers.ts';
import { listHazards } from './safeguards.ts';
import {
  canChange,
  canHangInTransaction,
  getRecovery,
  isService,
  type Setting,
  type Situation,
} from './situation.ts';
import { findLeast, isDeliberate, readValues, type Timeout, timeouts } from './timeouts.ts';

/** One timeout of one library. */
interface Slot {
  /** Of its situation. */
  index: number;
  situation: Situation;
  timeout: Timeout;
  found: Setting;
}

/** Slots that get the same value when they change, because one line of a file can set them all. */
type Group = readonly Slot[];
/** The values of each situation. */
type State = readonly Values[];

/**
 * A transaction timeout that outlasts a silent broker prolongs the crash of a consumer. If only a shorter one
 * keeps that crash within its limit, or spares the session of the brokers, the advice takes the shorter one.
 */
export function searchValues(situations: readonly Situation[], maxOutageMs: number): State {
  const abortsInTime = (state: State): boolean =>
    situations.every((each, i) =>
      listGoals(each, maxOutageMs)
        .filter(({ failure }) => failure.id === 'transaction-crash')
        .every(({ estimate, limitMs }) => roundUp(estimate(state[i]!, each)) <= limitMs),
    );
  const safe = searchAttempts(situations, maxOutageMs);
  if (!situations.some(canHangInTransaction)) return safe;
  if (abortsInTime(safe) && keepsSession(safe, situations)) return safe;
  const short = searchAttempts(
    situations.map((each) => ({ ...each, letsTransactionsExpire: true })),
    maxOutageMs,
  );
  const isBetter = abortsInTime(safe)
    ? keepsSession(short, situations) && meetsLimits(short, situations, maxOutageMs)
    : abortsInTime(short);
  return isBetter ? short : safe;
}

const keepsSession = ([values]: State, [situation]: readonly Situation[]): boolean =>
  values!.brokerSession >= readValues(situation!).brokerSession;

const meetsLimits = (state: State, situations: readonly Situation[], maxOutageMs: number): boolean =>
  situations.every((each, i) =>
    listGoals(each, maxOutageMs)
      // Only the brokers decide this outage.
      .filter(({ failure }) => failure !== slowFollower)
      .every(({ estimate, limitMs }) => roundUp(estimate(state[i]!, each)) <= limitMs),
  );

/**
 * A service can wait for a silent broker several times. If that takes too long, its requests may time out
 * more than once during a failover. That is better than a change of the cluster for the sake of one service.
 */
function searchAttempts(situations: readonly Situation[], maxOutageMs: number): State {
  const search = (attempts: number): State =>
    searchClosest(
      situations.map((each) => ({ ...each, attempts })),
      maxOutageMs,
    );
  const waitsOften = situations.some((each) => getRecovery(each).furtherWaits);
  if (!waitsOften && !situations.some(isService)) return search(1);
  const states = [1, 3, 5].map(search);
  const sufficient = states.filter((state) => meetsLimits(state, situations, maxOutageMs));
  return (
    sufficient.find((state) => keepsSession(state, situations)) ??
    sufficient[0] ??
    states.at(waitsOften ? -1 : 0)!
  );
}

/** A failure that cannot meet its limit gets its shortest outage, and does not affect the other limits. */
function searchClosest(situations: readonly Situation[], maxOutageMs: number): State {
  const groups = listGroups(situations);
  let state: State = situations.map(readValues);
  const best = groups.reduce(assignBest, state);
  const goals = situations.flatMap((situation, index) =>
    listGoals(situation, maxOutageMs).map((goal) => {
      const estimate = (values: State): number => roundUp(goal.estimate(values[index]!, situation));
      const { limitMs } = goal;
      return { estimate, limitMs, atMostMs: estimate(best) <= limitMs ? limitMs : addSlack(estimate(best)) };
    }),
  );
  for (const [index, group] of groups.entries()) {
    const canMeet = (candidate: State): boolean => {
      const completed = groups.slice(index + 1).reduce(assignBest, candidate);
      return goals.every(({ estimate, atMostMs }) => estimate(completed) <= atMostMs);
    };
    state = listCandidates(state, group).find(canMeet) ?? assignBest(state, group);
  }
  // The best value for one failure can lengthen another, so the shortest outages may meet a limit after all.
  const meetsAll = (values: State): boolean =>
    goals.every(({ estimate, limitMs }) => estimate(values) <= limitMs);
  if (maxOutageMs === 0 || meetsAll(state)) return state;
  const shortest = searchClosest(situations, 0);
  return meetsAll(shortest) ? shortest : state;
}

/** A few seconds less are not worth a change if the outage lasts for minutes anyway. */
const addSlack = (ms: number): number => (ms > 120_000 ? ms + 10_000 : ms);

function listGroups(situations: readonly Situation[]): Group[] {
  const slots = timeouts.flatMap((timeout) =>
    situations.flatMap((situation, index) => {
      const found = timeout.find(situation);
      return found && canChange(found, situation) ? { index, situation, timeout, found } : [];
    }),
  );
  const groups = Map.groupBy(slots, ({ timeout: { id }, found, situation }) => {
    if (found.library === undefined) return id;
    if (!readsClientFile(found.library) || getRecovery(situation).furtherWaits)
      return `${found.library} ${found.name}`;
    return situation.hasClientFile || situation.hasService ? nameLine(found) : id;
  });
  return [...groups.values()];
}

/** The other libraries also accept the names of the Java client, unless they have another meaning there. */
const nameLine = ({ library, key, name }: Setting): string =>
  library === 'librdkafka' && librdkafkaHomonyms.includes(key) ? name : key;

const isWithheld = memoizeByObject(
  ({ timeout, situation }: Slot): boolean => listHazards(timeout.needs, situation).length > 0,
);

const isChosen = memoizeByObject(({ timeout, found, situation }: Slot): boolean =>
  isDeliberate(timeout, found, situation),
);

/** The same line can be far from the default of only one library, or be unsafe for only one client. */
const isKept = ({ found }: Slot, group: Group): boolean =>
  group.some(
    (other) =>
      other.found.current === found.current &&
      (isChosen(other) || (other.found.name === found.name && isWithheld(other))),
  );

const findHighest = (group: Group, find: (slot: Slot) => number): number =>
  roundUp(Math.max(...group.map(find)));

const findLowerBound = (state: State, group: Group): number =>
  findHighest(group, ({ timeout, index, situation }) => findLeast(timeout, state[index]!, situation));

const findBest = (state: State, group: Group): number =>
  Math.max(
    findLowerBound(state, group),
    findHighest(group, ({ timeout, index, situation }) => timeout.best?.(state[index]!, situation) ?? 0),
  );

function assign(state: State, group: Group, value: number): State {
  const next = [...state];
  for (const slot of group) {
    const { index, timeout, found, situation } = slot;
    const atLeast = isKept(slot, group) ? found.current : 0;
    const atMost =
      timeout.raised === undefined ? found.current : (timeout.most?.(state[index]!, situation) ?? Infinity);
    // The cluster accepts the team's present value, even if its files do not show the limit.
    const acceptedMs = Math.max(found.current, findFixedMaximumMs(timeout.id, situation));
    const wanted = Math.min(atMost, acceptedMs, Math.max(atLeast, value));
    next[index] = { ...next[index]!, [timeout.id]: respectMinimum(wanted, found, situation) };
  }
  return next;
}

const assignBest = (state: State, group: Group): State => assign(state, group, findBest(state, group));

/** The team's values, and then the whole seconds between them and the best value. */
function* listCandidates(state: State, group: Group): Generator<State> {
  const least = findLowerBound(state, group);
  const canStay = ({ index, timeout, found, situation }: Slot): boolean =>
    found.current >= least &&
    found.current <= (timeout.most?.(state[index]!, situation) ?? Infinity) &&
    !found.isDerived &&
    isPermitted(found, situation);
  if (group.every(canStay)) yield state;
  // A service can wait for these timeouts several times, so it needs all the margin that it can get.
  if (group.some(({ timeout, situation }) => timeout.canRepeat && isService(situation))) return;
  if (group.every((slot) => isKept(slot, group))) return;
  const first = Math.max(least, Math.min(...group.map(({ found }) => found.current)));
  if (group.every(({ found }) => !found.isDerived)) yield assign(state, group, first);
  const best = findBest(state, group);
  for (let ms = Math.floor(Math.min(first, 300_000) / 1_000) * 1_000; ms > best; ms -= 1_000)
    yield assign(state, group, ms);
}
