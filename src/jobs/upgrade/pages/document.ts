/**
 * The content of the document for the people who have to approve the real upgrade. They do not know
 * kafka-chaos.
 */

import { listApplications } from '../../../judge/numbers/activities.ts';
import type { Rehearsal } from '../checks/rehearsal.ts';
import type { Section } from './section.ts';
import { writeAbout } from './sections/about.ts';
import { writeBehaviour } from './sections/behaviour.ts';
import {
  listRequiredChanges,
  writeEdits,
  writeOptionalChanges,
  writeRequiredChanges,
} from './sections/changes.ts';
import { writeChecklist } from './sections/checklist.ts';
import { writeConfiguration } from './sections/configuration.ts';
import { writeFailureComparison, writeFaults } from './sections/failures.ts';
import { writeApplications, writeImpact } from './sections/impact.ts';
import { writeNotChecked } from './sections/not-checked.ts';
import { writeProductionChecks } from './sections/production-checks.ts';
import { writeLastResort, writeRollbacks } from './sections/rollbacks.ts';
import { writePhases, writeSteps } from './sections/steps-table.ts';
import { type Verdict, writeVerdict } from './sections/verdict.ts';

interface UpgradeDocument {
  verdict: Verdict;
  /** What a change board needs for its decision: one page. */
  sections: Section[];
  /** The evidence. */
  details: Section[];
}

export function writeDocument(rehearsal: Rehearsal): UpgradeDocument {
  const { request, report } = rehearsal;
  const verdict = writeVerdict(rehearsal);
  // Only a go can say that nothing must change.
  const hasChanges = rehearsal.verdict === 'go' || listRequiredChanges(rehearsal).length > 0;
  const changes = hasChanges ? [writeRequiredChanges(rehearsal)] : [];
  const limits = [...writeNotChecked(rehearsal), ...writeAbout(rehearsal)];
  const ofFiles = [...writeOptionalChanges(request), ...writeEdits(request)];
  if (report === null) {
    const details = hasChanges ? [writeProductionChecks(request, [])] : [];
    return {
      verdict,
      sections: [...changes, ...writeBehaviour(rehearsal), ...limits],
      details: [...ofFiles, ...details],
    };
  }
  return {
    verdict,
    sections: [
      ...changes,
      writeImpact(report, request),
      ...writeBehaviour(rehearsal),
      ...writeRollbacks(report, request),
      ...limits,
    ],
    details: [
      ...ofFiles,
      writeChecklist(report, request),
      writeProductionChecks(request, report.steps),
      ...writeLastResort(report),
      writeSteps(rehearsal, report),
      ...writeFaults(report.run.faults, report.steps),
      ...writeApplications(listApplications(report.run), request),
      ...writePhases(report),
      ...writeConfiguration(rehearsal),
      ...writeFailureComparison(request),
    ],
  };
}
