import type { Finding } from './finding.ts';

/** What the checks of a watch share. They read the history, and send no request. */
export interface EvidenceContext {
  /** The time of the entry that is being read, in ns since the run began. */
  clock: { now(): number };
  /** Whether `--allow` covers this topic or group. */
  isAllowed(name: string): boolean;
  isWaived(word: Waiver): boolean;
  /** Adds evidence for or against one statement of the verdict. */
  report(finding: Finding): void;
}

/** In ns since the run began. */
export interface ChangeTimes {
  beganNs: number;
  endedNs: number;
}

/** The words that switch a statement off. They have to be written out: no pattern matches them. */
type Waiver = 'overlapping-restarts' | 'unclean-stops' | 'latency' | 'lost-records';
