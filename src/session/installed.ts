/** What features and jobs have added to the planning of runs. */
import type { Say } from '../base/say.ts';
import type { Experiment } from '../runner/experiment/experiment.ts';
import { installRun, type RunExtension } from '../runner/install-run.ts';

/** The part of a feature or a job that plans and executes runs: its `run/index.ts`. */
export interface SessionExtension extends RunExtension {
  /**
   * Reads its own options, once for each command.
   * @returns what they change in each experiment
   * @throws UsageError if they are wrong
   */
  readFlags?(flags: object, say: Say): Promise<ChangeExperiment> | ChangeExperiment;
}

export type ChangeExperiment = (experiment: Experiment) => Experiment;

export const sessionExtensions: SessionExtension[] = [];

export function installSession(extension: SessionExtension): void {
  if (sessionExtensions.includes(extension)) return;
  sessionExtensions.push(extension);
  installRun(extension);
}
