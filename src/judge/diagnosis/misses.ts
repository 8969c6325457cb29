/** What a failed run missed, and how a rule explains it. */

import { adviseRun, type RunAdvice } from './advise-run.ts';
import type { Remark } from '../analysis/timeouts/remarks.ts';
import type { Party } from '../extensions/feature.ts';
import { splitMeasure } from '../extensions/installed.ts';
import type { JudgedExpectation, Run } from '../formats/run-json.ts';
import { repeatsLossOfClients } from '../numbers/guarantees.ts';
import { getValue } from '../numbers/measures.ts';
import { listMetrics } from '../numbers/metrics.ts';
import { listUnavailableUntilHealed } from '../numbers/until-healed.ts';
import { findSibling, listJudgedOutages, listLimits } from '../verdicts/objectives/limits.ts';
import type { SettingChange } from './changes.ts';

export interface Miss {
  run: Run;
  expectation: JudgedExpectation;
  harm: 'records' | 'other' | 'outage';
  party: Party;
  /** Which of the team's clients. */
  client: string | undefined;
  /** The size of the damage, or the length of the outage in ms. */
  value: number;
}

/** An outage that was longer than the team's limit. */
export interface OutageMiss extends Miss {
  limitMs: number;
  advice: RunAdvice | undefined;
}

/** What a rule in causes/ returns if it fits a miss. */
export interface Explanation<Evidence> {
  evidence: Evidence;
  /** Tells this cause from others of its kind and party. It must have no measured numbers and no prose. */
  key?: readonly (string | false | null | undefined)[];
  /** The party only waited for Kafka. */
  isOfKafka?: true;
  /** They replace the advice on timeouts, which an outage gets otherwise. */
  changes?: SettingChange[];
}

export type Explained = Explanation<unknown> & { kind: string; miss?: Miss; remarks?: Remark[] };

export function listMisses(run: Run): { unmet: Miss[]; outages: OutageMiss[] } {
  // The computed risks are causes by themselves.
  const failed = run.expectations.filter(
    ({ outcome, measure }) =>
      outcome === 'failed' && measure !== 'risks.triggered' && !repeatsLossOfClients(run, measure),
  );
  const limits = listLimits(run);
  const outages = listJudgedOutages(run).flatMap(({ measure, party }) => {
    const expectation = failed.find((each) => each.measure === measure);
    const [value, limitMs] = [getValue(run, measure)!, limits.get(measure) ?? Infinity];
    return expectation && value > limitMs
      ? { ...toMiss(expectation, run), party: party!, value, limitMs }
      : [];
  });
  const unmet = failed
    .filter(({ measure }) => outages.every(({ expectation }) => expectation.measure !== measure))
    .map((each) => toMiss(each, run));
  // Outages that only the healing ended have no further cause.
  if (outages.length === 0 || (unmet.length > 0 && listUnavailableUntilHealed(run).length > 0))
    return { unmet, outages: [] };
  // Neither has the outage of a service that is stuck at an invalid record.
  const isBlocked =
    unmet.length > 0 &&
    run.service?.state === 'stuck' &&
    run.service.causes.some(({ kind }) => kind === 'invalid-record');
  const open = outages.filter(({ party }) => !(isBlocked && party === 'service'));
  const advice = adviseRun(run);
  return { unmet, outages: open.map((each) => ({ ...each, harm: 'outage', advice })) };
}

function toMiss(expectation: JudgedExpectation, run: Run): Miss {
  const guarantees = listMetrics(run).flatMap(({ role, measure, total }) =>
    role === 'guarantee' ? [measure, ...(total ? [findSibling(measure, total)] : [])] : [],
  );
  const harm = guarantees.some((each) => each === expectation.measure) ? 'records' : 'other';
  return { run, expectation, harm, ...findParty(expectation), value: expectation.measured ?? 0 };
}

function findParty({ measure }: JudgedExpectation): Pick<Miss, 'party' | 'client'> {
  const { part, field } = splitMeasure(measure);
  if (part === 'clients' || part === 'groups') return { party: 'clients', client: splitMeasure(field).part };
  const isOfService = part === 'serviceHealth' || (part === 'service' && field !== 'lostByKafka');
  return { party: isOfService ? 'service' : 'kafka', client: undefined };
}
