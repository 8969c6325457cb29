/** A job that judges its runs by checks of its own, such as a planned change. Experiments have none. */

import type { Window } from '../../model/history/measures/windows.ts';
import type { Decision, MeasuredRun, Run } from '../formats/run-json.ts';
import type { Check, CheckedRun } from './check.ts';
import type { Circumstances } from './context.ts';
import { listResultsExtensions } from './installed.ts';

declare module './installed.ts' {
  interface ResultsExtension {
    job?: Job;
    checks?: {
      /** For every run. Each says itself whether it applies. */
      always?: readonly Check[];
      /** Whether the guarantees of the extension's features held, in their own words, in the runs of jobs. */
      safety?: readonly Check[];
      /**
       * About the speed of the cluster, in the runs of jobs. They replace the check of the probe's latency.
       */
      performance?: readonly Check[];
    };
  }
}

export interface Job {
  /** Its command, and its key under `accept` in the project file. */
  name: string;
  isOwn(run: MeasuredRun): boolean;
  /** In the order in which their reasons are given: the worst first. The checks of all runs follow. */
  checks: readonly Check[];
  needsTimeline?: boolean;
  /** When an outage began, such as "while broker-1 restarted with Kafka 4.3.1". */
  locate(outage: Window, run: CheckedRun): string;
  /** Takes out of the numbers what the history shows to have been measured again. */
  revise?(run: MeasuredRun): MeasuredRun;
  /** Has the last word on the decision. */
  conclude?(decision: Decision, run: CheckedRun): Decision;
  /**
   * Translates what earlier versions stored of its runs. It gets every run that is read.
   * @param folder the folder of the run
   */
  migrate?(run: Run, folder: string): Run;
  describe(run: MeasuredRun): Circumstances;
}

export const findJob = (run: MeasuredRun): Job | undefined =>
  listResultsExtensions().find(({ job }) => job?.isOwn(run))?.job;

export const getCircumstances = (run: MeasuredRun): Circumstances => findJob(run)?.describe(run) ?? {};

export const listFeatureChecks = (kind: 'always' | 'safety' | 'performance'): Check[] =>
  listResultsExtensions().flatMap(({ checks }) => checks?.[kind] ?? []);
