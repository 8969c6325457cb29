/** Whether Kafka serves at the end of a planned change, whatever the limits are. */

import { pluralize } from '../../../base/text/words.ts';
import { isOngoing } from '../../../model/history/measures/outages.ts';
import { type Check, weighEvidence } from '../../extensions/check.ts';
import type { MeasuredRun } from '../../formats/run-json.ts';
import { explainDoubt, getRemedy } from './explain-doubt.ts';

export const servingAtEnd: Check = {
  id: 'serving',
  title: 'Writes and reads available at the end',
  judge(run) {
    const { produce, consume } = run;
    const failures = Object.entries({ writes: produce, reads: consume }).flatMap(([what, availability]) =>
      availability !== null && isOngoing(availability)
        ? `${what} were still unavailable at the end of the measurement`
        : [],
    );
    const doubts = produce.ok === 0 || produce.longestMs === null ? [explainUnmeasuredWrites(run)] : [];
    const reads = consume === null ? '' : `, ${pluralize(consume.ok, 'read')} succeeded`;
    return {
      ...(consume === null && { title: 'Writes available at the end' }),
      ...weighEvidence(failures, doubts),
      remedy: getRemedy(run, produce.longestThrottledMs ? 'throttled' : 'unmeasured'),
      finding: failures.join('; ') || `${pluralize(produce.ok, 'write')} acknowledged${reads}`,
    };
  },
};

/** A quota can hold back every write of a short measurement. */
const explainUnmeasuredWrites = (run: MeasuredRun): string =>
  run.produce.longestThrottledMs
    ? explainDoubt(run, { kind: 'throttled', hiddenMs: run.produce.longestThrottledMs })
    : 'the length of the write outage is unknown';

/** Open connections can outlive a change that locks all new ones out. */
export const newClientsConnect: Check = {
  id: 'new-clients',
  title: 'New clients can connect',
  judge({ newClients }) {
    const advice =
      'Repair the credentials, certificates or listeners now: running applications will fail as soon as they reconnect.';
    if (newClients === null)
      return {
        state: 'not-checked',
        finding: 'not checked',
        gaps: [{ subject: 'new clients', reason: 'not measured' }],
      };
    const failures =
      newClients.ok === 0 || isOngoing(newClients)
        ? ['new clients could not connect at the end of the measurement']
        : [];
    const finding = failures[0] ?? `${pluralize(newClients.ok, 'new client')} connected`;
    return { ...weighEvidence(failures), finding, advice };
  },
};
