/** A statement about Kafka and the measurements that would confirm it. */

import type { Measure } from '../../judge/numbers/measures.ts';
import type { Mode, StoredMode } from '../../model/cluster/mode.ts';

/** A bound that a measure of an experiment has to keep in every run. */
export interface ClaimEvidence {
  experiment: string;
  /** The modes that count. Default: all except `kraft-combined`, which the articles do not mention. */
  modes?: readonly Mode[];
  /**
   * Counts only runs of a study with these settings, each `role:key=value`. Default: only runs outside of
   * sweeps.
   */
  at?: { study: string; set: readonly string[] };
  measure: Measure;
  atLeast?: number;
  atMost?: number;
  /** Why these runs cannot refute the claim, if they do not confirm it: it may be true elsewhere. */
  open?: string;
}

export interface Claim {
  id: string;
  says: string;
  /** The claim is confirmed if every piece is. */
  evidence: readonly ClaimEvidence[];
  /** Why no experiment can decide the claim; then it has no evidence. */
  undecidable?: string;
}

export function countsMode({ modes }: ClaimEvidence, mode: StoredMode): boolean {
  return modes?.some((each) => each === mode) ?? mode !== 'kraft-combined';
}

export const openReasons = {
  largeClusters: 'the runs contradict the claim, but they tested only clusters with few partitions',
  otherTimeouts: 'the runs contradict the claim, but they tested only the default timeouts',
  otherMachines: 'the times depend on the hardware',
};

/** Shorter outages count as none: a busy test machine can delay an acknowledgement by up to a second. */
export const negligibleMs = 1_000;
