/**
 * When the records of a partition are due. They become due in bursts, as from an application with
 * `linger.ms`, whether or not Kafka has accepted the earlier ones. Latency is measured from these times, so a
 * slow cluster cannot hide behind a producer that waits.
 */
export interface Pace {
  /** The number of records that are due at this time. */
  countDue(nowMs: number): number;
  /** When the record with this number (from 0) is due. */
  getDueMs(record: number): number;
}

export function createPace(startMs: number, recordsPerSecond: number, intervalMs: number): Pace {
  const countUpTo = (burst: number) => Math.floor(((burst + 1) * recordsPerSecond * intervalMs) / 1_000);
  return {
    // The margin keeps a burst due at exactly its own time, despite rounding.
    countDue: (nowMs) => Math.max(0, countUpTo(Math.floor((nowMs - startMs) / intervalMs + 1e-6))),
    getDueMs(record) {
      let burst = Math.max(0, Math.floor((record * 1_000) / recordsPerSecond / intervalMs) - 1);
      while (countUpTo(burst) <= record) burst++;
      return startMs + burst * intervalMs;
    },
  };
}

/**
 * @returns for how long the records from `first` to before `end` have been due, with the number of records
 *   that have waited so long
 */
export function listWaits(
  pace: Pace,
  first: number,
  end: number,
  nowMs: number,
): [ms: number, records: number][] {
  const waits: [number, number][] = [];
  for (let record = first; record < end;) {
    const dueMs = pace.getDueMs(record);
    const next = Math.min(end, pace.countDue(dueMs));
    waits.push([Number((nowMs - dueMs).toPrecision(3)), next - record]);
    record = next;
  }
  return waits;
}
