/**
 * Shows a run while it happens: on a terminal as one line that updates, with the state of each partition
 * below it, and elsewhere as a line for each event.
 */

import { stderr } from 'node:process';
import { createLogUpdate } from 'log-update';
import type { Say } from '../base/say.ts';
import type { PartitionStatus } from '../kafka/workloads/probe.ts';
import type { Event } from '../model/history/entry.ts';
import { describeEvent } from '../reports/terminal.ts';
import { isRecent } from '../runner/conditions.ts';
import type { RunReporter } from '../runner/run.ts';
import { type RunEstimate, trackOutlook } from './outlook.ts';

interface Display extends RunReporter {
  /** Removes the live lines. */
  end(): void;
}

/** The live lines of each run that is shown. */
const liveRuns = new Set<() => string[]>();
let heading: (() => string) | undefined;
let board: ReturnType<typeof createLogUpdate> | undefined;

function draw(): void {
  const lines = [...liveRuns].flatMap((listLines) => listLines());
  if (lines.length === 0) board?.clear();
  else board!([heading?.() ?? [], lines].flat().join('\n'));
}

/** On a terminal, shows a line above those of the runs, until the result is disposed. */
export function showAboveRuns(describe: () => string): Disposable {
  heading = describe;
  return {
    [Symbol.dispose]() {
      heading = undefined;
    },
  };
}

/** @returns a function that prints above the live lines, which would otherwise erase its line */
export const aboveLiveLines =
  (say: Say): Say =>
  (line) => {
    board?.clear();
    say(line);
    draw();
  };

/**
 * Writes to standard error: standard output is for results.
 * @param isAlone false for parallel runs, whose lines in a log each need their label
 */
export function display(label: string, isAlone = true, estimate: RunEstimate = { stepEndsMs: [] }): Display {
  const began = performance.now();
  const outlook = trackOutlook(estimate, () => performance.now() - began);
  const addTime = (line: string) =>
    `${((performance.now() - began) / 1000).toFixed(1).padStart(6)} s  ${line}`;
  const say = aboveLiveLines((line) => void stderr.write(`${label}: ${line}\n`));
  if (!stderr.isTTY) {
    if (isAlone) stderr.write(`${label}\n`);
    const progress = (line: string) => void stderr.write(`${isAlone ? '' : label}${addTime(line)}\n`);
    const happened = (event: Event) => progress(outlook.notice(event, describeEvent(event)));
    return { say, progress, happened, show() {}, end() {} };
  }

  board ??= createLogUpdate(stderr);
  let current = '';
  let partitions: string[] = [];
  const listLines = (): string[] => {
    const ahead = outlook.describe();
    return [`${label} ${addTime(current)}`, ...(ahead === '' ? [] : [`  ${ahead}`]), ...partitions];
  };
  liveRuns.add(listLines);
  const progress = (line: string) => {
    current = line;
    draw();
  };
  const clock = setInterval(draw, 1_000);
  return {
    say,
    progress,
    happened(event) {
      const line = describeEvent(event);
      outlook.notice(event, line);
      progress(line);
    },
    show(status, nowNs, intervalMs) {
      partitions = status.map((each) => partitionLine(each, nowNs, intervalMs));
      draw();
    },
    end() {
      clearInterval(clock);
      liveRuns.delete(listLines);
      draw();
    },
  };
}

/** More partitions than this get a line only while they are unavailable. */
const mostLines = 12;

/** Only the state of the partitions, below lines that stay. @returns undefined without a terminal */
export function showPartitions(): Pick<Display, 'say' | 'show' | 'end'> | undefined {
  if (!stderr.isTTY) return undefined;
  const live = createLogUpdate(stderr);
  return {
    say(line) {
      live.clear();
      stderr.write(`${line}\n`);
    },
    show(status, nowNs, intervalMs) {
      const stopped = status.filter(({ lastOkNs }) => !isRecent(lastOkNs, nowNs, intervalMs));
      const shown = status.length <= mostLines ? status : stopped.slice(0, mostLines);
      const total = `  ${status.length - stopped.length} of ${status.length} partitions writable`;
      live(
        [
          ...shown.map((each) => partitionLine(each, nowNs, intervalMs)),
          ...(shown === status ? [] : [total]),
        ].join('\n'),
      );
    },
    end: () => live.clear(),
  };
}

function partitionLine(status: PartitionStatus, nowNs: number, intervalMs: number): string {
  const { partition, counts, lastOkNs, lastError } = status;
  const sinceOkMs = lastOkNs === null ? undefined : (nowNs - lastOkNs) / 1e6;
  const state =
    sinceOkMs === undefined
      ? 'no write yet'
      : isRecent(lastOkNs, nowNs, intervalMs)
        ? 'writable'
        : `unavailable ${(sinceOkMs / 1000).toFixed(1)} s`;
  return [
    `  partition ${partition}`,
    state.padEnd(18),
    `ok ${counts.ok}`.padEnd(9),
    `refused ${counts.fail}`.padEnd(13),
    lastError ?? '',
  ].join('  ');
}
