/** What the steps of the loop and the participants work with. */

import type { Admin } from '../../kafka/requests/admin.ts';
import type { Cluster } from '../../model/cluster/cluster.ts';
import type { Report } from '../../model/cluster/driver.ts';
import type { Settings } from '../../model/cluster/settings.ts';
import type { Experiment } from '../experiment/experiment.ts';
import type { Recorder } from './recorder.ts';
import type { RunResults } from './results.ts';
import type { RunTopic } from './run-topic.ts';

export interface Scene extends RunTopic, Recorder, Pick<RunResults, 'revise'> {
  experiment: Experiment;
  settings: Settings;
  cluster: Cluster;
  admin: Admin;
  /** For the logs of nodes and clients. */
  logFolder: string;
  /** Tells the user what happens. */
  report: Report;
  /** Aborts when the run ends early. */
  signal: AbortSignal;
}
