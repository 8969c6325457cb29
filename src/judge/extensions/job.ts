/** A job that judges its runs by checks of its own, such as a planned change. Experiments have none. */

import type { Window } from '../../model/history/measures/windows.ts';
import type { Decision, MeasuredRun, Run } from '../formats/run-json.ts';
import type { Check, CheckedRun } from './check.ts';
import { listResultsExtensions } from './installed.ts';

declare module './installed.ts' {
  interface ResultsExtension {
    job?: Job;
    checks?: {
      /** For every run. Each says itself whether it applies. */
      always?: readonly Check[];
      /** Whether the guarantees of the extension's features held, in their own words, in the runs of jobs. */
      safety?: readonly Check[];
      /** About the speed of the cluster, in the runs of jobs. They replace the check of the probe's latency. */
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
  /** Has the last word on the decision. */
  conclude?(decision: Decision, run: CheckedRun): Decision;
  /**
   * Translates what earlier versions stored of its runs. It gets every run that is read.
   * @param folder the folder of the run
   */
  migrate?(run: Run, folder: string): Run;
  describe(run: MeasuredRun): Circumstances;
}

/** What the shared checks and pages need to know about the run of a job. */
export interface Circumstances {
  /** For results of earlier versions, which have no objectives. */
  maxOutageMs?: number | undefined;
  /** Limits from options of the job, by measure. They replace all others. */
  limits?: Record<string, number>;
  /** The cluster is the user's: it has its own CPUs and other records, and no experiment is judged. */
  isUsersCluster?: boolean;
  /** Every run has a kafkajs group, but in this one nobody has asked about it. */
  ignoresOwnGroup?: boolean;
  /** Names or patterns of topics that may be unavailable. */
  allowedTopics?: readonly string[];
  /** Topics whose outages do not count, because they began before the run. */
  brokenTopics?: readonly string[];
  /** The time between two polls of the user's topics. */
  topicResolutionMs?: number | undefined;
  /** Outages that the procedure causes by design. `--max-outage` does not limit them. */
  expectedOutages?: readonly { measure: string; subject: string; reason: string }[];
  /** What else to do about an outage of Kafka, as a sentence. */
  adviceOnOutage?: string;
}

export const findJob = (run: MeasuredRun): Job | undefined =>
  listResultsExtensions().find(({ job }) => job?.isOwn(run))?.job;

export const getCircumstances = (run: MeasuredRun): Circumstances => findJob(run)?.describe(run) ?? {};

export const listFeatureChecks = (kind: 'always' | 'safety' | 'performance'): Check[] =>
  listResultsExtensions().flatMap(({ checks }) => checks?.[kind] ?? []);
