import type { Party } from '../extensions/feature.ts';
import type { Remark } from '../timeouts/remarks.ts';
import type { EvidenceByKind } from './causes/index.ts';
import type { SettingChange } from './changes.ts';

/** The worst first. `records` is a broken guarantee, and `other` any further expectation. */
export const harms = ['records', 'risk', 'other', 'outage', 'unjudged'] as const;
export type Harm = (typeof harms)[number];

export type CauseKind = keyof EvidenceByKind;
/** The causes that runs show. Risks are computed from the team's files. */
export type RunCauseKind = Exclude<CauseKind, 'risk'>;

/** `kind` decides the type of `evidence`, which is that of the worst occurrence. */
export type DiagnosedCause<Kind extends CauseKind = CauseKind> = {
  [Each in Kind]: { kind: Each; evidence: EvidenceByKind[Each] } & Consequences;
}[Kind];

interface Consequences {
  /** The same in every night that has this cause, such as `silent-broker/java/request.timeout.ms`. */
  id: string;
  harm: Harm;
  /** Who waited, or whose records were damaged. Missing for a run without a verdict. */
  party?: Party | undefined;
  /** Which of the team's clients. */
  client?: string | undefined;
  /** Which service of a chain. */
  service?: string;
  /** The worst first. */
  occurrences: Occurrence[];
  /** The settings that it needs, also for the causes that it includes. */
  changes: SettingChange[];
  /** What the changes do not achieve, unless a worse cause has the same remark. */
  remarks: Remark[];
  /** The misses that this risk explains, or shorter outages that need no further changes. */
  includes: DiagnosedCause<RunCauseKind>[];
}

export interface Occurrence {
  experiment: string;
  /** The position of the run in the plan. */
  index: number;
  measure?: string | undefined;
  /** The size of the damage, or the length of the outage in ms. */
  value?: number;
}

export const getSize = ({ occurrences }: DiagnosedCause): number => occurrences[0]?.value ?? 0;

export const occursIn = (cause: DiagnosedCause, run: { index: number }): boolean =>
  cause.occurrences.some(({ index }) => index === run.index) ||
  cause.includes.some((each) => occursIn(each, run));
