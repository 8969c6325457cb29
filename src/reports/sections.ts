import { type Block, type Content, type Output, toBlocks } from '../base/document/blocks.ts';
import { formatBlocks } from '../base/document/terminal.ts';
import type { Diagnosis } from '../judge/diagnosis/diagnose.ts';
import { listResultsExtensions } from '../judge/extensions/installed.ts';
import type { SummaryRow } from '../judge/extensions/view.ts';
import type { Run } from '../judge/formats/run-json.ts';
import type { Results } from '../judge/formats/suite-json.ts';
import type { ListedGap } from './gap-summary.ts';

declare module '../judge/extensions/installed.ts' {
  interface ResultsExtension {
    /** @returns what a fault did, if it is one of the extension's, such as "killed MirrorMaker" */
    describeFault?(fault: DescribedFault): string | undefined;
    /** What the answer of a night says besides its causes. It is called for every night. */
    qualifyAnswer?(diagnosis: Diagnosis, runs: readonly Run[], isSingleExperiment: boolean): Qualifications;
    /** After the summary of a run, in the terminal and on its page. It is called for every run. */
    runSections?(run: Run, output: Output): Content;
    /** Before and after the runs of a suite, in summary.md and on the first page of report.html. */
    suiteSections?(suite: Results, output: Output): { before?: Content; after?: Content };
  }
}

declare module '../judge/extensions/job.ts' {
  interface Job {
    /** Its rows in the summary of its run. They replace the row about other topics if they have one. */
    summarize?(run: Run): { opening: SummaryRow[]; closing: SummaryRow[] };
    /** Why the longest outage of writes happened, as a clause. */
    explainWriteOutage?(run: Run): string;
    drawChange?(run: Run): DrawnChange;
  }
}

/** A change that takes the place of faults in the timeline. Times are in ms since the run began. */
export interface DrawnChange {
  beganAtMs: number;
  /** An absence that has not ended has no `toMs`. */
  absences: { fromMs: number; toMs?: number; text: string }[];
  marks: { atMs: number; text: string }[];
}

export type DescribedFault = Pick<Run['faults'][number], 'kind' | 'nodes' | 'links' | 'evidence'>;

export interface Qualifications {
  /** Clauses for the headline. */
  news?: string[];
  notes?: string[];
  /** Damage that has failed no run. */
  tolerated?: string[];
  gaps?: ListedGap[];
}

export const listRunSections = (run: Run, output: Output): Block[] =>
  toBlocks(listResultsExtensions().map(({ runSections }) => runSections?.(run, output)));

export function listSuiteSections(suite: Results, output: Output): { before: Block[]; after: Block[] } {
  const all = listResultsExtensions().map(({ suiteSections }) => suiteSections?.(suite, output));
  return {
    before: toBlocks(all.map((each) => each?.before)),
    after: toBlocks(all.map((each) => each?.after)),
  };
}

/** For a terminal, after the runs. */
export function formatSuiteSections(suite: Results): string {
  const { after } = listSuiteSections(suite, 'terminal');
  return formatBlocks(after);
}
