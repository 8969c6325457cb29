/** A go may depend only on changes that the runbook makes. Any other required change stops the upgrade. */

import type { Acceptance } from '../../../session/project/project.ts';
import type { ConfigurationSummary, Finding, UpgradeRequest } from '../model/upgrade-json.ts';
import { findStepOfFinding } from '../runbook/outline.ts';
import { maskFinding } from '../runbook-input.ts';
import type { SetupProblem } from './finding.ts';

interface Team {
  /** The operator or provider that restarts the nodes. */
  managedBy: string | undefined;
  /** The entry `accept.upgrade` of the project file. */
  acceptance: Acceptance | undefined;
}

/** @returns the findings, of which only those with a step in the runbook are still `required` */
export function settleConditions(
  problems: readonly SetupProblem[],
  request: UpgradeRequest,
  { managedBy, acceptance }: Team,
): Finding[] {
  const findings = problems.map(maskFinding);
  const configuration = { managedBy, preflight: { findings } } as ConfigurationSummary;
  return problems.map(({ names = [] }, index): Finding => {
    const finding = findings[index]!;
    if (finding.severity !== 'required' || findStepOfFinding({ ...request, configuration }, finding))
      return finding;
    const { problem, remedy, effect } = finding;
    const stated = { problem, remedy, ...(effect && { effect }) };
    const open = names.filter((name) => !acceptance?.findings?.includes(name));
    if (acceptance !== undefined && open.length === 0)
      return { severity: 'optional', ...stated, acceptedBecause: acceptance.why };
    return { severity: 'blocking', ...stated, acceptableAs: open };
  });
}
