/**
 * Executes a plan, and returns its results. The command line and the library print them in their own ways.
 */

import type { Say } from '../base/say.ts';
import type { Results } from '../judge/formats/suite-json.ts';
import type { Planned } from '../runner/suite/plan.ts';
import { planSharing } from '../runner/suite/share-clusters.ts';
import type { DriverRequest } from './prepare-driver.ts';
import type { FullAssessment } from './risks/assess.ts';
import { writeRiskFiles } from './risks/risk-files.ts';
import type { EndedSuite } from './run-and-report.ts';
import { requireConsent } from './running-cluster.ts';
import { openSession, type Session, type SessionRequest, type SuiteOptions } from './session.ts';

export interface Execution
  extends SessionRequest,
    Omit<SuiteOptions, 'what'>,
    Omit<DriverRequest, 'sharing'> {
  planned: readonly Planned[];
  /** The user has agreed to the faults in an existing cluster. */
  yes?: boolean | undefined;
  /** Their files are written beside the results. */
  risksOfFiles?: FullAssessment | undefined;
  describeRepetition?(folder: string): Results['repetition'];
  /** The checks have passed and the folder exists, and no cluster has started yet. */
  onOpen?(session: Session, riskFiles: string[]): void;
}

export type Executed = EndedSuite & { riskFiles: string[] };

/** @throws UsageError if the folder cannot be used, no run can start, or the user does not agree */
export async function execute(execution: Execution, say: Say, signal: AbortSignal): Promise<Executed> {
  const { planned, cluster, addOns, yes, risksOfFiles } = execution;
  const experiments = [...new Set(planned.map(({ experiment }) => experiment))];
  if (cluster.running !== undefined) await requireConsent(experiments, cluster.running, { yes, say });
  await using session = await openSession(execution, say, signal);
  const riskFiles = risksOfFiles ? writeRiskFiles(session.folder, risksOfFiles) : [];
  execution.onOpen?.(session, riskFiles);
  const sharing = execution.isShared ? planSharing(planned) : undefined;
  const options = { ...execution, repetition: execution.describeRepetition?.(session.folder) };
  const ended = await session.run(sharing?.planned ?? planned, { cluster, addOns, sharing }, options);
  return { ...ended, riskFiles };
}
