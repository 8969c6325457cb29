import type { ChangedRisk, ChangedRisks } from '../change/compare-risks.ts';
import type { Inspection, SetupProblem } from './finding.ts';

interface Circumstances {
  /** Then each restart is an outage by design, and only a loss of data stops the upgrade. */
  hasSingleBroker?: boolean;
  /** Otherwise, the brokers' defaults stand for the team's topics. */
  hasTopics?: boolean;
}

/** What the risks of the team's cluster mean for an upgrade, which restarts one node after the other. */
export function checkRisks(
  assessment: ChangedRisks | undefined,
  circumstances: Circumstances = {},
): Inspection {
  const { risks = [], notChecked = [] } = assessment ?? {};
  const all = risks
    .filter(({ accepted }) => accepted === undefined)
    .map((risk) => ({
      names: [risk.name],
      severity: weighRisk(risk, circumstances),
      problem: risk.problem,
      remedy: `${risk.remedy} (risk ${risk.name})`,
      ...(risk.effect && { effect: risk.effect }),
    }));
  // The first broker restarts while the others still have their old settings.
  const { cured = [], findings = [] } = Object.groupBy(all, ({ effect, severity }) =>
    effect === 'cured' && severity === 'optional' ? 'cured' : 'findings',
  );
  return { findings, cured: cured.map(({ problem }) => problem), notChecked };
}

function weighRisk(
  { name, failure, isAssumed, effect }: ChangedRisk,
  { hasSingleBroker, hasTopics }: Circumstances,
): SetupProblem['severity'] {
  if (hasSingleBroker && name !== 'ephemeral-storage') return 'optional';
  if (failure !== 'broker' && failure !== 'voter') return 'optional';
  // An upgrade creates no topic. The test topic shows today's defaults, but not new ones.
  if (name === 'unsafe-defaults') return effect === 'added' && !hasTopics ? 'required' : 'optional';
  // An upgrade keeps no broker down for long.
  if (name === 'short-tombstone-retention') return 'optional';
  // An ISR may have recovered since it was read, and a clean shutdown need not lose a record with acks=1.
  const isCertain = !isAssumed && (name === 'too-few-replicas' || name === 'ephemeral-storage');
  return isCertain ? 'blocking' : 'required';
}
