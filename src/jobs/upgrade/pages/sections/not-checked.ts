/** Everything that a reader could take for checked, although it was not. */

import type { Gap } from '../../../../base/gap.ts';
import { listUncheckedObjectives } from '../../../../judge/verdicts/objectives/limits.ts';
import type { Rehearsal } from '../../checks/rehearsal.ts';
import type { Section } from '../section.ts';
import { endSentence } from '../sentences.ts';

const ofDefaults: Gap = {
  subject: 'your broker settings',
  reason: "the brokers used Kafka's default configuration; to rehearse with your own, add --broker-config",
};

type Known = Pick<Rehearsal, 'request' | 'report'>;

/** Each subject is listed once. */
export function listGaps({ request, report }: Known): Gap[] {
  const { configuration } = request;
  const run = report?.run;
  const gaps = [
    ...(run && configuration?.file === null ? [ofDefaults] : []),
    ...(run ? listUncheckedObjectives(run) : []),
    ...(configuration?.preflight?.notChecked ?? []),
    ...(run?.decision?.notChecked ?? []),
  ];
  return [...new Map(gaps.map((gap) => [gap.subject, gap])).values()];
}

/** Subjects with the same reason share an item. */
export function writeNotChecked(known: Known): Section[] {
  const items = Array.from(
    Map.groupBy(listGaps(known), ({ reason }) => reason),
    ([reason, same]) => endSentence(`${same.map(({ subject }) => subject).join('; ')}: ${reason}`),
  );
  return items.length === 0 ? [] : [{ title: 'Not checked', items, heads: [], rows: [] }];
}
