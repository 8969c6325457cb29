import { type Block, type Content, type Output, toBlocks } from '../base/document/blocks.ts';
import { renderTerminal } from '../base/document/terminal.ts';
import { listResultsExtensions } from '../judge/extensions/installed.ts';
import type { Run } from '../judge/formats/run-json.ts';
import type { Results } from '../judge/formats/suite-json.ts';

declare module '../judge/extensions/installed.ts' {
  interface ResultsExtension {
    /** After the summary of a run, in the terminal and on its page. It is called for every run. */
    runSections?(run: Run, output: Output): Content;
    /** Before and after the runs of a suite, in summary.md and on the first page of report.html. */
    suiteSections?(suite: Results, output: Output): { before?: Content; after?: Content };
  }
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
  return after.length === 0 ? '' : `${renderTerminal(after).trimEnd()}\n\n`;
}
