/** How clusters that share a machine ask for its processors. */

/**
 * - `idle`: the cluster waits for a timeout, so other clusters may use the machine.
 * - `calm`: it needs one free processor, because latencies or short outages are measured.
 * - `busy`: it needs several processors, as for the start of a JVM.
 */
export type Demand = 'idle' | 'calm' | 'busy';

export interface Phase {
  demand: Demand;
  /** How long it probably lasts; Infinity if nobody can tell. */
  ms: number;
  /** Names work whose duration depends on the machine, so that the next estimate can be corrected. */
  work?: 'boot' | 'warm-up' | 'restart' | 'removal';
}

export interface Turn {
  /** The first phase begins with the turn. The others have to follow it without a wait. */
  phases: readonly Phase[];
  /** Whether a wait would change the experiment, for example by making a fault longer. */
  isDue?: boolean;
}

/** Ends the previous turn. Returns when the new turn begins, or when the run is interrupted. */
export type TakeTurn = (turn: Turn) => Promise<void>;
