/** The background load of a run, as faults and steps use it. */
export interface LoadControl {
  topic: string;
  /**
   * Waits until no producer, consumer or replica of the load has been behind for `forMs`.
   * @param atMostMs after this time and `forMs`, it returns anyway
   */
  waitUntilCaughtUp(atMostMs: number, forMs: number): Promise<void>;
}
