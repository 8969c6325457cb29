/** The documents of an upgrade beside its results: upgrade.html and upgrade.md, and the request, from which `report` writes them again. */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { exitStatus } from '../../base/errors.ts';
import { modes } from '../../cluster/mode.ts';
import { addTimeline } from '../../results/read-results.ts';
import type { Result, Results } from '../../results/results.ts';
import { readStored } from '../../results/stored-file.ts';
import { wrapText } from '../../text/words.ts';
import { chooseAttempt, evaluateRehearsal, type Rehearsal } from '../../results/upgrade/rehearsal.ts';
import type { UpgradeRequest } from '../../results/upgrade/request.ts';
import { describeAdvice, writeHeadline } from './document.ts';
import { renderHtml, renderMarkdown } from './render.ts';

const requestFile = 'upgrade.json';
const requestVersion = 'kafka-chaos/upgrade/1';

export const verdictStatus = {
  go: exitStatus.passed,
  'no-go': exitStatus.failed,
  inconclusive: exitStatus.inconclusive,
} as const;

/** The first files have no version. */
const requestSchema = z.looseObject({
  schema: z.literal(requestVersion).default(requestVersion),
  from: z.string(),
  to: z.string(),
  mode: z.enum(modes),
  maxOutageMs: z.number(),
});

/**
 * Returns undefined if the results are not those of an upgrade.
 * @throws UsageError if the file is damaged, or of a newer version
 */
export function readUpgradeRequest(folder: string): UpgradeRequest | undefined {
  const path = join(folder, requestFile);
  if (!existsSync(path)) return undefined;
  const { schema: _, ...request } = readStored(path, requestSchema, requestVersion);
  return request as UpgradeRequest;
}

/** @param folder the folder of the results */
export function evaluateAttempts(
  folder: string,
  request: UpgradeRequest,
  results: readonly Result[],
): Rehearsal {
  const attempts = results.map((each) => {
    const { run, timeline, reason } = addTimeline(folder, each);
    return evaluateRehearsal(request, run, timeline, reason);
  });
  return attempts.length === 0 ? evaluateRehearsal(request, undefined) : chooseAttempt(attempts);
}

const verdictOutcomes = { go: 'passed', 'no-go': 'failed', inconclusive: 'inconclusive' } as const;

/**
 * Gives the runs of an upgrade its verdict; other results stay as they are. A run can meet the expectations of its experiment, and
 * still be a no-go because of the user's limits.
 */
export function addUpgradeVerdicts(folder: string, suite: Results): Results {
  const request = readUpgradeRequest(folder);
  if (request === undefined) return suite;
  const results = suite.results.map((result): Result => {
    const { verdict, reasons, advice = [], report } = evaluateAttempts(folder, request, [result]);
    if (result.run === undefined || report === null) return result;
    const outcome = verdictOutcomes[verdict];
    const checklist = report.checklist.map(({ title, passed, finding }) => ({ title, passed, finding }));
    const decision = { verdict, reasons, advice, checklist, proved: [], notChecked: [], notes: [] };
    return { ...result, outcome, run: { ...result.run, outcome, decision } };
  });
  return { ...suite, results };
}

/** For the terminal. */
export const formatVerdict = (rehearsal: Rehearsal): string =>
  `\n${wrapText([writeHeadline(rehearsal), ...describeAdvice(rehearsal)].join('\n\n'), 80).join('\n')}\n\n`;

export function writeUpgradeRequest(folder: string, request: UpgradeRequest): void {
  writeFileSync(
    join(folder, requestFile),
    `${JSON.stringify({ schema: requestVersion, ...request }, null, 2)}\n`,
  );
}

export function writeUpgradeDocuments(folder: string, rehearsal: Rehearsal): void {
  writeUpgradeRequest(folder, rehearsal.request);
  writeFileSync(join(folder, 'upgrade.md'), renderMarkdown(rehearsal));
  writeFileSync(join(folder, 'upgrade.html'), renderHtml(rehearsal));
}
