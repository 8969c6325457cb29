/** Whether Kafka serves at the end of a planned change, whatever the limits are. */

import { pluralize } from '../../../base/text/words.ts';
import { statements } from '../../../jobs/watch/checks/findings.ts';
import { isOngoing } from '../../../model/history/measures/outages.ts';
import type { Statement } from '../../extensions/statement.ts';
import { weighEvidence } from '../../extensions/statement.ts';
import type { MeasuredRun } from '../../numbers/measures.ts';
import { explainInexactness } from './inexactness.ts';
import { getReads } from './unavailability.ts';

export function checkServing(run: MeasuredRun): Statement {
  const { produce, consume } = run;
  const failures = Object.entries({ writes: produce, reads: consume }).flatMap(([what, availability]) =>
    availability !== null && isOngoing(availability)
      ? `${what} were still unavailable at the end of the measurement`
      : [],
  );
  const doubts = produce.ok === 0 || produce.longestMs === null ? [explainUnmeasuredWrites(run)] : [];
  const reads = consume === null ? '' : `, ${pluralize(consume.ok, 'read')} succeeded`;
  return {
    id: 'serving',
    title: `${consume === null ? 'Writes' : 'Writes and reads'} available at the end`,
    ...weighEvidence(failures, doubts),
    finding: failures.join('; ') || `${pluralize(produce.ok, 'write')} acknowledged${reads}`,
  };
}

/** A quota can hold back every write of a short measurement. */
const explainUnmeasuredWrites = (run: MeasuredRun): string =>
  run.produce.longestThrottledMs
    ? explainInexactness(run, { measure: 'produce.longestMs' })
    : 'the length of the write outage is unknown';

/** Early runs have only the waiting of their consumer group, which counts only with a limit for reads. */
export const getJudgedReads = (run: MeasuredRun): MeasuredRun['consume'] =>
  run.upgrade?.maxReadOutageMs === undefined ? run.consume : getReads(run);

/** Open connections can outlive a change that locks all new ones out. */
export function checkNewClients({ newClients }: MeasuredRun): Statement {
  const id = 'new-clients';
  const { title, subject, advice } = statements[id];
  if (newClients === null)
    return {
      id,
      title,
      state: 'not-checked',
      finding: 'not checked',
      gaps: [{ subject, reason: 'not measured' }],
    };
  const failures =
    newClients.ok === 0 || isOngoing(newClients)
      ? ['new clients could not connect at the end of the measurement']
      : [];
  const finding = failures[0] ?? `${pluralize(newClients.ok, 'new client')} connected`;
  return { id, title, ...weighEvidence(failures), finding, advice };
}
