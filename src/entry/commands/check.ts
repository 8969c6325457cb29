/** `check`: computes the numbers of stored histories again and compares them with their run.json. */

import { existsSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { exitStatus, UsageError } from '../../base/errors.ts';
import { findCauses } from '../../judge/diagnosis/find-causes.ts';
import { rulesVersion } from '../../judge/formats/run-facts.ts';
import { type Run, serializeRun } from '../../judge/formats/run-json.ts';
import {
  findFoldersWith,
  findSuites,
  migrateRun,
  readResultList,
  readRunFile,
} from '../../judge/storage/read-results.ts';
import { unlessDamaged } from '../../judge/storage/stored-file.ts';
import { writeAddedFiles } from '../../judge/storage/write-results.ts';
import { evaluate } from '../../judge/verdicts/evaluate.ts';
import { isExperiment, isFinalAttempt } from '../../judge/verdicts/outcomes.ts';
import { listReasons } from '../../judge/verdicts/reasons.ts';
import { worstOutcome } from '../../model/history/checkers/checker.ts';
import { describeCauses } from '../../reports/objectives/causes.ts';
import { formatCauses } from '../../reports/objectives/text.ts';
import { nameResult } from '../../reports/run/verdict-word.ts';
import { formatRun } from '../../reports/terminal.ts';
import type { Command } from './definitions/index.ts';

/**
 * @returns the exit status: that of the worst outcome; 1 if a run.json has different numbers, 2 if a history
 * is missing or a file is damaged
 */
export const check: Command<'check'> = async ({ dir: folder }) => {
  const outcomes: Run['outcome'][] = [];
  const reportDamage = ({ message }: UsageError): void => {
    process.stdout.write(`${message}\n\n`);
    outcomes.push('inconclusive');
  };
  const { histories, withoutHistory, retried } = findHistories(folder, reportDamage);
  if (histories.length === 0)
    throw new UsageError(
      `there is no history.ndjson in ${folder} or its subfolders; specify the folder of a run`,
    );
  for (const path of histories) {
    const recomputed = await evaluateHistory(path).catch((error) => {
      // Of several histories, the others are still checked.
      if (histories.length === 1 || !(error instanceof UsageError)) throw error;
      reportDamage(error);
    });
    if (!recomputed) continue;
    const stored = existsSync(join(dirname(path), 'run.json'))
      ? unlessDamaged(() => readRunFile(dirname(path)), reportDamage)
      : undefined;
    const run = keepEarlierVerdict(recomputed, stored);
    const differences = stored && compareWithStored(stored, run);
    if (!retried.includes(dirname(path))) outcomes.push(run.outcome);
    outcomes.push(differences === undefined || differences.length === 0 ? 'passed' : 'failed');
    const beside =
      differences === undefined
        ? ['the folder has no readable run.json to compare the recomputed results with']
        : differences.length > 0
          ? differences
          : ['run.json has the same numbers as the recomputed results'];
    if (run.outcome !== recomputed.outcome) beside.push(...describeNewVerdict(recomputed));
    // Results in a read-only folder can be checked too.
    await writeAddedFiles(path, run).catch((error: Error) =>
      beside.push(`the list of the affected inputs could not be written: ${error.message}`),
    );
    const lines = [
      formatRun(run, { verbose: true }),
      '',
      ...explainFailure(run, dirname(path)),
      ...beside.map((line) => `  ${line}`),
    ];
    process.stdout.write(`${lines.join('\n')}\n\n`);
  }
  for (const path of withoutHistory) {
    process.stdout.write(`${path} was not checked, because it has no history.ndjson\n`);
    outcomes.push('inconclusive');
  }
  return exitStatus[worstOutcome(outcomes)];
};

function explainFailure(run: Run, folder: string): string[] {
  if (run.outcome !== 'failed' || run.objectives === undefined || !isExperiment(run)) return [];
  const results = [{ ...run, index: 0, folder, run }];
  return [formatCauses(describeCauses(findCauses(results), { results })), ''];
}

const evaluateHistory = async (path: string): Promise<Run> => migrateRun(dirname(path), await evaluate(path));

const historyFiles = ['history.ndjson', 'history.ndjson.gz'];

/**
 * The histories in a folder and below, the folders of the runs that should have one, and those of the
 * attempts that do not count.
 */
function findHistories(
  folder: string,
  reportDamage: (error: UsageError) => void,
): Record<'histories' | 'withoutHistory' | 'retried', string[]> {
  if (statSync(folder, { throwIfNoEntry: false })?.isFile())
    return { histories: [folder], withoutHistory: [], retried: [] };
  const listed = findSuites(folder).flatMap((suite) => {
    const results = unlessDamaged(() => readResultList(suite).results, reportDamage) ?? [];
    return results
      .filter(({ outcome }) => outcome !== 'not run')
      .map((result) => ({ path: join(suite, result.folder), isFinal: isFinalAttempt(result, results) }));
  });
  const found = findFoldersWith([...historyFiles, 'run.json'], folder).map((run) => join(run));
  const runs = [...new Set([...listed.map(({ path }) => path), ...found])].sort();
  const listHistories = (run: string): string[] =>
    historyFiles.map((name) => join(run, name)).filter(existsSync);
  return {
    histories: runs.flatMap(listHistories),
    withoutHistory: runs.filter((run) => listHistories(run).length === 0),
    retried: listed.flatMap(({ path, isFinal }) => (isFinal ? [] : path)),
  };
}

/** A run keeps the verdict of the rules that judged it. */
function keepEarlierVerdict(recomputed: Run, stored: Run | undefined): Run {
  if (stored === undefined || recomputed.harness.rules === rulesVersion) return recomputed;
  const {
    outcome,
    expectations,
    decision = isExperiment(recomputed) ? undefined : recomputed.decision,
  } = stored;
  return { ...recomputed, outcome, expectations, decision };
}

const describeNewVerdict = (run: Run): string[] => [
  `this run keeps its stored verdict; by the rules of this version, it would be "${nameResult({ outcome: run.outcome, run })}"`,
  ...listReasons(run).map(({ reason }) => `  ${reason}`),
];

/** A line for each number that differs from the stored run.json. */
function compareWithStored(stored: Run, run: Run): string[] {
  const maxLines = 10;
  const found = [...findDifferences(stored, JSON.parse(serializeRun(run)), '')];
  const more = found.length > maxLines ? [`and ${found.length - maxLines} more differences`] : [];
  return [...found.slice(0, maxLines).map((line) => `run.json differs: ${line}`), ...more];
}

/** The sentences that are computed from a history. Another version may say the same in other words. */
const sentencePaths =
  /^decision\.(?!verdict$)|\.(finding|warning)$|^expectations\.\d+\.name$|^predicted\.because$|^harness\.troubles\.\d+\.what$/;

function* findDifferences(stored: unknown, now: unknown, path: string): Generator<string> {
  // Earlier versions did not write every field.
  if (stored === undefined || isDeepStrictEqual(stored, now)) return;
  // Another version may quote another line of the same log, or explain the same numbers better.
  if (path === 'service.errors' || path === 'service.causes' || path.endsWith('.isRoutine')) return;
  // For an earlier run.json, this part was only estimated on reading.
  if (/\.windows\.\d+\.startMs$/.test(path)) return;
  if (typeof stored === 'string' && typeof now === 'string' && sentencePaths.test(path)) return;
  const isObject = (value: unknown): value is Record<string, unknown> =>
    typeof value === 'object' && value !== null;
  if (!isObject(stored) || !isObject(now)) {
    yield `${path} is ${JSON.stringify(stored)}, but recomputing it from the history gives ${JSON.stringify(now)}`;
    return;
  }
  for (const key of new Set([...Object.keys(stored), ...Object.keys(now)])) {
    yield* findDifferences(stored[key], now[key], path === '' ? key : `${path}.${key}`);
  }
}
