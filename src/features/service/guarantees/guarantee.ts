/** What a service must keep, whatever its library or framework. Each guarantee is judged by its effect. */

import type { CauseDeclaration, Wording } from '../causes/cause.ts';
import type { CauseEvidence } from '../causes/evidence.ts';
import type { Cause } from '../causes/index.ts';
import type { Guarantee as Delivery, serviceStates } from '../events.ts';
import type { ServiceProgress } from '../progress/progress.ts';
import type { Results } from '../result-kinds.ts';

/** The numbers about the records of a service, which the results of all earlier versions have too. */
export interface RecordCounts {
  expect: Delivery;
  anyOrder: boolean;
  results?: Results;
  state: (typeof serviceStates)[number];
  inputs: number;
  lost: number | null;
  late: number;
  duplicated: number;
  malformed: number;
  reordered: number | null;
  aborted: number | null;
  problems: string[] | null;
  rewound?: number | undefined;
  mayHaveRewound?: true | undefined;
  causes: readonly Pick<Cause, 'kind'>[];
}

export type Verdict =
  /** A `warning` is a sentence about an oddity that does no harm. */
  | { state: 'held'; finding: string; warning?: string; source?: string }
  /** The finding completes "the service …". */
  | { state: 'broken'; finding: string; violations: number; source?: string }
  /** The finding completes "because …". */
  | { state: 'not-checked'; finding: string };

export type Remedy = Pick<Wording, 'action' | 'advice'>;

export interface ServiceGuarantee {
  id: string;
  /** Completes "Not checked: …". */
  subject: string;
  /** The number of run.json with its violations, by which a user can also allow some. */
  field: string;
  /** Declares that number, unless it is one of the `RecordCounts`. */
  ownNumber?: { label: string; description: string };
  /** Names its violations in the ids of a diagnosis. The default is the field. */
  nameViolations?(records: RecordCounts): string[];
  /** The causes that can explain why it is broken. */
  explainedBy: readonly CauseDeclaration['explains'][];
  /** What must become true. It is shown if no cause is known. */
  remedy?: Remedy;
  /**
   * @param evidence is missing for the stored results of earlier versions
   * @returns undefined if the guarantee does not apply to this service
   */
  judge(records: RecordCounts, evidence?: CauseEvidence): Verdict | undefined;
  /** Whether a service that has caught up must be watched for longer. */
  needsTime?(progress: ServiceProgress): boolean;
}

export const held = (finding: string): Verdict & { state: 'held' } => ({ state: 'held', finding });
export const notChecked = (finding: string): Verdict => ({ state: 'not-checked', finding });
/** @param source the partition that shows it best */
export const broken = (violations: number, finding: string, source?: string): Verdict => ({
  state: 'broken',
  finding,
  violations,
  ...(source && { source }),
});

/** Why a service without an output has no verdict about its records. */
export const withoutOutput: Verdict = notChecked('no --output or --output-command shows its results');

/** Until the service has caught up, any input can still come out, or come out again. */
export function heldIfCaughtUp({ state, inputs }: RecordCounts, finding: string): Verdict {
  if (inputs === 0) return notChecked('no input record was written');
  return state === 'caught-up' ? held(finding) : notChecked('the service did not catch up');
}
