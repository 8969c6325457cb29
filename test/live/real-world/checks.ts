/** Reads the decision of a watch by the ids of its checks. */
import type { Run } from '../../../src/judge/formats/run-json.ts';

/** @returns null if the check was inconclusive, or could not be made */
export const hasPassed = ({ decision }: Run, id: string) =>
  decision!.checklist.find((each) => each.id === id)?.passed;

export const listFailedChecks = ({ decision }: Run) =>
  decision!.checklist.filter(({ passed }) => passed === false).map(({ id }) => id);

/** The topics whose logs have lost records. */
export const listTruncatedTopics = ({ change }: Run) =>
  change!.findings
    .filter(({ statement, state }) => statement === 'topic-records' && state === 'broken')
    .map(({ partitions }) => partitions?.[0]?.replace(/-\d+$/, ''));
