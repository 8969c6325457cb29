/**
 * Measures the stages of a boot. The first three stages are those of the quorum, because brokers start after
 * it.
 */

/** Consecutive durations in ms. Their sum is `totalMs`. */
export interface BootTimes {
  /** Until the last container of the quorum has started. */
  createMs: number;
  /** Until every JVM of the quorum has written a log line. */
  jvmMs: number;
  /** Until the quorum has a leader. */
  electionMs: number;
  /** Until the last node is ready. */
  readyMs: number;
  totalMs: number;
}

const electedLine = /Becoming the active controller at epoch|LEADING - LEADER ELECTION TOOK/;

export function startBootClock(quorum: readonly string[]) {
  const start = performance.now();
  const elapsedMs = () => performance.now() - start;
  const silent = new Set(quorum);
  let [created, logged, elected] = [0, 0, 0];
  return {
    started(nodeName: string) {
      if (quorum.includes(nodeName)) created = elapsedMs();
    },
    sawLine(nodeName: string, line: string) {
      if (silent.delete(nodeName)) logged = elapsedMs();
      if (electedLine.test(line)) elected ||= elapsedMs();
    },
    read(): BootTimes {
      const totalMs = elapsedMs();
      const jvm = Math.max(created, logged);
      const election = Math.max(jvm, elected);
      return {
        createMs: created,
        jvmMs: jvm - created,
        electionMs: election - jvm,
        readyMs: totalMs - election,
        totalMs,
      };
    },
  };
}
