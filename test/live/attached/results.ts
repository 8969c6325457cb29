import { expect } from 'vitest';
import type { Run } from '../../../src/judge/formats/run-json.ts';
import { readResults } from '../../../src/judge/storage/read-results.ts';

/** The last attempt, which is the one that counts. */
export const readRun = (out: string): Run => readResults(out).results.at(-1)!.run!;

export const listFailedChecks = ({ decision }: Run) =>
  decision!.checklist.filter(({ passed }) => passed === false).map(({ id }) => id);

export const killOfNode = { kind: 'kill', nodes: [expect.stringMatching(/^node-\d$/)] };
