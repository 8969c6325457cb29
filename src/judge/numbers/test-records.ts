/** Beside the records of the user or of a feature, reports must say when they mean the test topic. */

import { askFeatures, splitMeasure } from '../extensions/installed.ts';
import { getCircumstances } from '../extensions/job.ts';
import type { MeasuredRun } from '../formats/run-json.ts';
import { getTraits } from './measures.ts';

export const hasOtherRecords = (run: MeasuredRun): boolean =>
  getCircumstances(run).isUsersCluster ||
  askFeatures(run, ({ hasOwnRecords }) => hasOwnRecords).includes(true);

export const nameRecords = (runs: readonly MeasuredRun[]): string =>
  runs.some(hasOtherRecords) ? 'Test records' : 'Records';

/** "no acknowledged record is lost (test topic)". */
export const addTestTopic = (text: string, run: MeasuredRun): string =>
  hasOtherRecords(run) ? `${text} (test topic)` : text;

/** Experiments name their expectations without knowing what else the user adds to the run. */
export const nameExpectation = (
  { name, measure }: { name: string; measure?: string | undefined },
  run: MeasuredRun,
): string =>
  testTopicParts.includes(splitMeasure(measure).part) && getTraits(measure).countsRecords
    ? addTestTopic(name, run)
    : name;

const testTopicParts = ['safety', 'clients', 'groups', 'zones'];

export const isKafkajsWanted = (run: MeasuredRun): boolean =>
  !getCircumstances(run).ignoresOwnGroup ||
  run.workload.applications.some(({ client }) => client === 'kafkajs');
