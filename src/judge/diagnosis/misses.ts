import type { CauseRule } from '../extensions/cause.ts';
import type { Party } from '../extensions/feature.ts';
import { splitMeasure } from '../extensions/installed.ts';
import type { JudgedExpectation, Run } from '../formats/run-json.ts';
import { repeatsClients } from '../numbers/guarantees.ts';
import { listMetrics } from '../numbers/metrics.ts';
import { getValueWithoutStart } from '../numbers/outage-parts.ts';
import { listUnavailableUntilHealed } from '../numbers/until-healed.ts';
import type { Failure } from '../timeouts/failures.ts';
import type { Remark } from '../timeouts/remarks.ts';
import { findSibling, listJudgedOutages, listLimits } from '../verdicts/objectives/limits.ts';
import { adviseRun, type RunAdvice } from './advise-run.ts';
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

/** What a rule returns if it fits a miss. */
export interface Explanation<Evidence> {
  evidence: Evidence;
  /** Tells this cause from others of its kind and party. It must have no measured numbers and no prose. */
  key?: readonly (string | false | null | undefined)[];
  /** The party only waited for Kafka. */
  isOfKafka?: true;
  /** They replace the advice on timeouts, which an outage gets otherwise. */
  changes?: SettingChange[];
  /** A timeout decides the length of the outage, so a repetition would show the same. */
  isTimeout?: boolean | 'probably';
}

export type Explained = Explanation<unknown> & {
  kind: string;
  miss?: Miss;
  /** For a cause without a miss. */
  harm?: Miss['harm'];
  remarks?: Remark[];
  /** Which service of a chain. */
  service?: string | undefined;
  /** Whether a producer of the service without `acks=all` would explain the miss, and nothing else does. */
  fitsWeakAcks?: boolean;
  /** The failures that the same service had been through may have played a part. */
  mayDependOnPast?: boolean;
};

/** What a kind of cause adds to the miss itself. */
export interface Wording {
  /** A short imperative. Without it, the action is to change the settings of the cause, if it has any. */
  action?: string | undefined;
  /** Clauses in lower case. After an outage, "it" is the party that waited. */
  evidence?: string[];
  /** Whole sentences. */
  advice?: string[];
  /** Clauses that say where in a chain of services it happened. */
  places?: string[];
  /** The miss in fewer words, for a reader who has seen it in another run. */
  brief?: string | undefined;
  /** The first records that it affected, and the file in the folder of the run that lists all. */
  affected?: { lines: string[]; file: string } | undefined;
}

/** One occurrence of a cause. Only a run without a verdict can lack `run`. */
export interface Occurred {
  run?: Run | undefined;
  measure?: string | undefined;
  value?: number;
}

export type MissRule<Evidence, Of = Miss> = CauseRule<Of, Explanation<Evidence>, Occurred, Wording>;

/** A rule for outages that were longer than the team's limit. */
export const ofOutage = <Evidence>(rule: MissRule<Evidence, OutageMiss>): MissRule<Evidence> => ({
  ...rule,
  find: (miss) => (miss.harm === 'outage' ? rule.find(miss as OutageMiss) : undefined),
});

/** A rule for all other expectations. */
export const ofExpectation = <Evidence>(rule: MissRule<Evidence>): MissRule<Evidence> => ({
  ...rule,
  find: (miss) => (miss.harm === 'outage' ? undefined : rule.find(miss)),
});

export const itWas = (doing: string): Wording => ({ evidence: [`it was ${doing}`] });

export const describeWait = ({ cause }: Failure, setting: string | undefined): string =>
  setting === undefined ? cause.text : `${cause.text} (${setting})`;

export function listMisses(run: Run): { unmet: Miss[]; outages: OutageMiss[] } {
  // The computed risks are causes by themselves.
  const failed = run.expectations.filter(
    (each) => each.outcome === 'failed' && each.measure !== 'risks.triggered' && !repeatsClients(each, run),
  );
  const limits = listLimits(run);
  const outages = listJudgedOutages(run).flatMap(({ measure, party }) => {
    const expectation = failed.find((each) => each.measure === measure);
    const [value, limitMs] = [getValueWithoutStart(run, measure)!, limits.get(measure) ?? Infinity];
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

  const advice = adviseRun(run);
  return { unmet, outages: outages.map((each) => ({ ...each, harm: 'outage', advice })) };
}

function toMiss(expectation: JudgedExpectation, run: Run): Miss {
  const guarantees = listMetrics(run).flatMap(({ role, measure, total }) =>
    role === 'guarantee' ? [measure, ...(total ? [findSibling(measure, total)] : [])] : [],
  );
  const harm = guarantees.some((each) => each === expectation.measure) ? 'records' : 'other';
  return { run, expectation, harm, ...findParty(expectation.measure), value: expectation.measured ?? 0 };
}

export function findParty(measure: string | undefined): Pick<Miss, 'party' | 'client'> {
  const { part, field } = splitMeasure(measure);
  if (part === 'clients' || part === 'groups') return { party: 'clients', client: splitMeasure(field).part };
  const isOfService = part === 'serviceHealth' || (part === 'service' && field !== 'lostByKafka');
  return { party: isOfService ? 'service' : 'kafka', client: undefined };
}
