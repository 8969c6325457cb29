import { explainDamage, findDamage } from '../../features/service/failure.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import type { Counterexample } from './search-file.ts';

/** Says which guarantee the service violated and why, in the words of `run`. */
export function explainViolation({ service, faults }: Run): Pick<Counterexample, 'id' | 'cause' | 'suspect'> {
  if (service === null) return {};
  const damage = findDamage(service);
  const { action, evidence, advice } = explainDamage(damage);
  const lostAtMs = service.lostSent?.fromMs ?? Infinity;
  const suspect = faults.findIndex(({ healedAtMs }) => (healedAtMs ?? 0) >= lostAtMs);
  return {
    // Otherwise a loss could be reduced to faults that only cause duplicates.
    id: `service.${damage.worst[0] ?? 'violations'}`,
    cause: [...(action === undefined ? [] : [action]), ...evidence, ...advice],
    ...(suspect >= 0 && { suspect }),
  };
}
