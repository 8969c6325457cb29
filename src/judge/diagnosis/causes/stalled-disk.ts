/** A broker whose disk stalls still sends heartbeats, so Kafka never replaces it. */

import type { Run } from '../../formats/run-json.ts';
import { listUnavailableUntilHealed } from '../../numbers/until-healed.ts';
import type { MissRule } from '../misses.ts';

export const aboutStalledDisk = {
  reason:
    'a broker whose disk stalls still sends heartbeats and stays the leader, so no timeout ends the outage',
  remedy:
    'Let a watchdog write to each log directory, and kill the broker if that write hangs. The outage is then that of a crash, plus the time that the watchdog waits.',
};

export const hasStalledDisk = (run: Run): boolean =>
  run.faults.some(({ kind }) => kind === 'slow-disk') && listUnavailableUntilHealed(run).length > 0;

export const stalledDisk: MissRule<null> = {
  find({ run, harm, expectation }) {
    const isOfOutage =
      harm === 'outage' || /^outages\.untilHealed$|\.dropped$/.test(expectation.measure ?? '');
    return isOfOutage && hasStalledDisk(run)
      ? { evidence: null, isOfKafka: true, changes: [], isTimeout: true }
      : undefined;
  },
  word: () => ({
    action: 'Stop a broker automatically when its disk stalls',
    evidence: [aboutStalledDisk.reason],
    advice: [
      aboutStalledDisk.remedy,
      'The test cluster has no such watchdog. When production has one, add this experiment to "accept", with a max-outage of 2m.',
    ],
  }),
};
