/** Finds the timeouts that meet an objective, and that are as close to the team's values as possible. */
import { listConstraints } from './constraints.ts';
import { crashInTransaction, type Failure, failures, type Values } from './estimates.ts';
import type { Setting, Situation } from './situation.ts';
import { type Effect, findRaisedTransactionTimeout, type Timeout, timeouts } from './timeouts.ts';

export interface Change extends Setting, Effect {
  value: number;
}

export interface Advice {
  /** If false, the changes give the shortest outages that are possible. */
  isMet: boolean;
  outages: { failure: Failure; currentMs: number; advisedMs: number }[];
  /** Failures whose outage no timeout of this library limits. `isMet` and `outages` do not cover them. */
  unlimited: Failure[];
  /** A timeout that the team has raised, and its outage. `isMet` and `outages` do not cover that failure. */
  kept?: { setting: Setting; failure: Failure; outageMs: number };
  changes: Change[];
}

const stepMs = 500;
const roundUp = (ms: number): number => Math.ceil(ms / stepMs) * stepMs;

export function advise(situation: Situation, maxOutageMs: number): Advice {
  const { advice } = adviseOn(failures, situation, maxOutageMs);
  const setting = findRaisedTransactionTimeout(situation);
  if (advice.isMet || setting === undefined) return advice;
  // The team can still meet its objective in the other failures.
  const failure = crashInTransaction;
  const others = adviseOn(
    failures.filter((each) => each !== failure),
    situation,
    maxOutageMs,
  );
  const outageMs = roundUp(failure.estimate(others.advised, situation));
  return { ...others.advice, kept: { setting, failure, outageMs } };
}

function adviseOn(
  covered: readonly Failure[],
  situation: Situation,
  maxOutageMs: number,
): { advice: Advice; advised: Values } {
  const current = readValues(situation);
  const applicable = timeouts.filter(({ find }) => find(situation) !== undefined);
  const { limited = [], unlimited = [] } = Object.groupBy(covered, (each) =>
    each.unlimited?.[situation.library] ? 'unlimited' : 'limited',
  );
  const meetsObjective = (values: Values): boolean =>
    limited.every(({ estimate }) => roundUp(estimate(values, situation)) <= maxOutageMs);

  const advised = { ...current };
  for (const [index, timeout] of applicable.entries()) {
    const later = applicable.slice(index + 1);
    const canMeet = (value: number): boolean =>
      meetsObjective(useBest(later, { ...advised, [timeout.id]: value }, situation));
    const candidates = listCandidates(timeout, advised, situation, maxOutageMs);
    advised[timeout.id] = candidates.find(canMeet) ?? findBest(timeout, advised, situation);
  }

  const outages = limited.map((failure) => ({
    failure,
    currentMs: roundUp(failure.estimate(current, situation)),
    advisedMs: roundUp(failure.estimate(advised, situation)),
  }));
  const longestMs = Math.max(...outages.map(({ advisedMs }) => advisedMs));
  const changes = [
    ...applicable.map((timeout) => describeChange(timeout, advised, situation)),
    ...followConstraints(advised, longestMs, situation),
  ].filter(({ value, current }) => value !== current);
  return { advice: { isMet: meetsObjective(advised), outages, unlimited, changes }, advised };
}

export const coversAllFailures = ({ unlimited, kept }: Advice): boolean =>
  unlimited.length === 0 && kept === undefined;

const readValues = (situation: Situation): Values =>
  Object.fromEntries(timeouts.map(({ id, find }) => [id, find(situation)?.current ?? 0])) as Values;

const findLeast = ({ least }: Timeout, values: Values, situation: Situation): number =>
  roundUp(least?.(values, situation) ?? 0);

function findBest(timeout: Timeout, values: Values, situation: Situation): number {
  const best = Math.max(
    findLeast(timeout, values, situation),
    roundUp(timeout.best?.(values, situation) ?? 0),
  );
  return timeout.raised === undefined ? Math.min(best, values[timeout.id]) : best;
}

function useBest(some: readonly Timeout[], values: Values, situation: Situation): Values {
  const best = { ...values };
  for (const timeout of some) best[timeout.id] = findBest(timeout, best, situation);
  return best;
}

/** The team's value, and then the whole seconds between it and the best value. */
function listCandidates(
  timeout: Timeout,
  values: Values,
  situation: Situation,
  maxOutageMs: number,
): number[] {
  const first = Math.max(values[timeout.id], findLeast(timeout, values, situation));
  const best = findBest(timeout, values, situation);
  const candidates = timeout.find(situation)!.isDerived ? [] : [first];
  for (let seconds = Math.floor(Math.min(first, maxOutageMs) / 1_000); seconds * 1_000 > best; seconds--)
    candidates.push(seconds * 1_000);
  return candidates;
}

function describeChange(
  { id, find, lowered, raised, costInKafkajs }: Timeout,
  values: Values,
  situation: Situation,
): Change {
  const found = find(situation)!;
  const cost = (situation.library === 'kafkajs' && costInKafkajs) || lowered.cost;
  const effect = values[id] > found.current && raised ? raised : { ...lowered, cost };
  return { ...found, value: values[id], ...effect };
}

const followConstraints = (values: Values, outageMs: number, situation: Situation): Change[] =>
  listConstraints(values, outageMs, situation).map(({ find, atLeast = 0, atMost = Infinity, ...effect }) => {
    const found = find(situation);
    return { ...found, value: Math.min(atMost, Math.max(atLeast, found.current)), ...effect };
  });

/** Every setting that advice can change. */
export const listAdvisedSettings = (situation: Situation): Setting[] => [
  ...timeouts.flatMap(({ find }) => find(situation) ?? []),
  ...listConstraints(readValues(situation), 0, situation).map(({ find }) => find(situation)),
];
