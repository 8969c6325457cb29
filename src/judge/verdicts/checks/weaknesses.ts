import { shortenList } from '../../../base/text/words.ts';
import { describeReplication } from '../../../model/cluster/min-isr.ts';
import type { MeasuredRun } from '../../formats/run-json.ts';
import { listFragileTopics, nameTopics } from '../../numbers/fragile-topics.ts';
import type { Measure } from '../../numbers/measures.ts';
import {
  findShortage,
  listUnavailableUntilHealed,
  type Shortage,
  type Unavailable,
} from '../../numbers/until-healed.ts';

/** Names the weakness of a cluster that is behind a count. */
export const weaknesses: Partial<Record<Measure, (run: MeasuredRun) => string>> = {
  'topics.unwritable': (run) =>
    Array.from(
      Map.groupBy(listFragileTopics(run), describeReplication),
      ([cause, same]) => `${nameTopics(same, run)} cannot be written to while a broker is down (${cause})`,
    ).join('; '),
  'risks.triggered': ({ objectives }) =>
    `your own cluster does not survive this failure (${objectives?.risks?.triggered.join(', ')})`,
  'outages.untilHealed': (run) =>
    `${shortenList(listUnavailableUntilHealed(run).map(nameUnavailable).join(', '))} stayed unavailable until the fault was healed${explainShortage(findShortage(run))}`,
};

const nameUnavailable = ({ kind, topic }: Unavailable): string =>
  ({ writes: 'writes', reads: 'reads', admin: 'admin requests', topic: `topic ${topic}` })[kind];

function explainShortage(shortage: Shortage | undefined): string {
  if (shortage === undefined) return '';
  if (shortage.of === 'replicas') return ` (${describeReplication(shortage)})`;
  const { of, lost, all } = shortage;
  return of === 'voters'
    ? `, because the quorum has no majority without ${lost} of its ${all} members`
    : `; ${lost} of ${all} brokers were down`;
}
