import type { Run } from '../../../src/judge/formats/run-json.ts';

/** By the id of each check of a rehearsal, whether it passed; null if that is not known. */
export const readChecklist = ({ decision }: Run): Record<string, boolean | null> =>
  Object.fromEntries(decision!.checklist.map(({ id, passed }) => [id, passed]));
