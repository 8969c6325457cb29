/**
 * The most that kafka-chaos asks of each broker. kafka/requests/budget/ enforces these limits, and results
 * show them.
 */
export const budgetLimits = {
  /** Open at the same time. */
  connections: 100,
  /**
   * In progress at the same time. A handshake lasts from the TCP connection until TLS and the login are
   * complete.
   */
  handshakes: 5,
  requestsPerSecond: 1_000,
} as const;

/** The highest values that any broker got. */
export type BudgetUsage = Record<keyof typeof budgetLimits, number>;

export const mergeUsage = (all: readonly BudgetUsage[]): BudgetUsage => ({
  connections: Math.max(0, ...all.map((each) => each.connections)),
  handshakes: Math.max(0, ...all.map((each) => each.handshakes)),
  requestsPerSecond: Math.max(0, ...all.map((each) => each.requestsPerSecond)),
});
