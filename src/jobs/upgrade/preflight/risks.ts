import type { Assessment, Risk } from '../../../judge/formats/risks.ts';
import type { Inspection, SetupProblem } from './finding.ts';

/**
 * What the risks of the team's cluster mean for an upgrade, which restarts one node after the other.
 * @param hasSingleBroker then each restart is an outage by design, and only a loss of data stops the upgrade
 */
export function checkRisks(assessment: Assessment | undefined, hasSingleBroker = false): Inspection {
  const { risks = [], notChecked = [] } = assessment ?? {};
  const findings = risks
    .filter(({ accepted }) => accepted === undefined)
    .map((risk) => ({
      names: [risk.name],
      severity: hasSingleBroker && risk.name !== 'ephemeral-storage' ? 'optional' : weighRisk(risk),
      problem: risk.problem,
      remedy: `${risk.remedy} (risk ${risk.name})`,
    }));
  return { findings, notChecked };
}

function weighRisk({ name, failure, isAssumed }: Risk): SetupProblem['severity'] {
  // An upgrade creates no topic, and keeps no broker down for long.
  if (name === 'unsafe-defaults' || name === 'short-tombstone-retention') return 'optional';
  if (failure !== 'broker' && failure !== 'voter') return 'optional';
  // An ISR may have recovered since it was read, and a clean shutdown need not lose a record with acks=1.
  const isCertain = !isAssumed && (name === 'too-few-replicas' || name === 'ephemeral-storage');
  return isCertain ? 'blocking' : 'required';
}
