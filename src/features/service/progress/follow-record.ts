/** What the history has about one input, step by step. It concludes nothing. */

import { nsPerMs } from '../../../model/history/measures/time.ts';
import type { Interruption } from '../measure/group-history.ts';
import type { ServiceAnalysis } from '../measure/index.ts';
import type { JudgedInput } from '../measure/ledger.ts';
import type { Requests } from '../measure/wire-history.ts';
import { findPast, getPartition, type Point } from './progress.ts';

export type Fate = 'lost' | 'stuck' | 'duplicated';

type StepFacts =
  | { what: 'written' | 'fetched' | 'committed' | 'resumed' | 'next-fetch'; offset: number }
  | { what: 'output' | 'repeated' | 'overtaken' | 'rebalance' | 'no-output' }
  | ({ what: 'interrupted' } & Pick<Interruption, 'instance' | 'by'>)
  | ({ what: 'failed' } & Pick<Requests, 'api' | 'outcome'>)
  | { what: 'waiting'; source: string; offset: number };

/** How it ended has no time. */
export type RecordStep = StepFacts & { atMs?: number };

/** Each join and each rebalance has these. */
const routine = ['ok', 'open', 'MEMBER_ID_REQUIRED', 'REBALANCE_IN_PROGRESS'];

/** A client that closes a connection abandons its latest requests, which is no timeout. */
export const isFailure = ({ outcome, fromNs, toNs }: Requests): boolean =>
  !routine.includes(outcome) && !(outcome === 'gave-up' && toNs - fromNs < 1_000 * nsPerMs);

/** @param rebalancesNs those of the groups that read its partition */
export function followRecord(
  input: JudgedInput,
  fate: Fate,
  rebalancesNs: readonly number[],
  { progress, wire, waiting }: ServiceAnalysis,
): RecordStep[] {
  const { source, fetched, processed, readers } = getPartition(progress, input.source);
  const { sentNs, first, secondNs } = input;
  const offset = input.offset!;
  const steps: RecordStep[] = [];
  const add = (atNs: number, step: StepFacts): unknown =>
    steps.push({ ...step, atMs: Math.round(atNs / nsPerMs) });
  // A sampled request can have the time of an earlier one.
  const addPoint = (what: 'fetched' | 'committed' | 'resumed' | 'next-fetch', point?: Point): unknown =>
    point && add(Math.max(sentNs, point.atNs), { what, offset: point.offset });

  // The coordinator is only polled, so the request has the better time, unless it can still be aborted.
  const sent = (wire?.commits ?? [])
    .filter((each) => each.source === source && each.outcome === 'ok' && !each.isTransactional)
    .map(({ fromNs, offset }) => ({ atNs: fromNs, offset }));
  const commits = [...sent, ...readers.flatMap(({ committed }) => committed)].sort((a, b) => a.atNs - b.atNs);
  const commit = findPast(commits, offset);
  const later = first ? undefined : findPast(processed, offset);
  const untilNs = secondNs ?? (later ? Math.max(later.atNs, commit?.atNs ?? 0) : Infinity);
  const isMeanwhile = (atNs: number): boolean => atNs >= sentNs && atNs <= untilNs;
  const interruption = progress.interruptions.find(({ fromNs, toNs }) => fromNs <= untilNs && toNs >= sentNs);

  add(sentNs, { what: 'written', offset });
  const fetch = findPast(fetched, offset);
  if (fetch && fetch.atNs <= (interruption?.fromNs ?? untilNs)) addPoint('fetched', fetch);
  if (first) add(first.timeNs, { what: 'output' });
  if (secondNs) add(secondNs, { what: 'repeated' });
  if (commit && isMeanwhile(Math.max(sentNs, commit.atNs))) addPoint('committed', commit);
  if (later) add(later.atNs, { what: 'overtaken' });
  const failure = wire?.requests.find((each) => isFailure(each) && isMeanwhile(each.fromNs));
  if (failure) add(failure.fromNs, { what: 'failed', api: failure.api, outcome: failure.outcome });
  if (interruption)
    add(interruption.fromNs, { what: 'interrupted', instance: interruption.instance, by: interruption.by });
  const sinceNs = interruption?.fromNs ?? sentNs;
  const rebalanceNs = rebalancesNs.find((atNs) => atNs > sinceNs && isMeanwhile(atNs));
  if (rebalanceNs) add(rebalanceNs, { what: 'rebalance' });
  const told = readers.flatMap(({ told }) => told).find(({ atNs }) => atNs > sinceNs && isMeanwhile(atNs));
  const next = told && fetched.find(({ atNs }) => atNs >= told.atNs);
  addPoint('resumed', told);
  if (next?.offset !== told?.offset) addPoint('next-fetch', next);

  steps.sort((a, b) => a.atMs! - b.atMs!);
  if (fate === 'lost') steps.push({ what: 'no-output' });
  const place = waiting[0]?.[1] ?? input;
  if (fate === 'stuck') steps.push({ what: 'waiting', source: place.source, offset: place.offset! });
  return steps;
}
