/** If a team names several services, each of them gets the faults of a service. Kafka fails only once. */
import { UsageError } from '../../../../base/errors.ts';
import { findFault } from '../../../../faults/index.ts';
import { nameAttack } from '../../../../judge/formats/attack-name.ts';
import type { Experiment } from '../../../../runner/experiment/experiment.ts';
import { listFaults } from '../../../../runner/method.ts';

const hitsOneService = ({ method }: Experiment): boolean =>
  listFaults(method).some(
    ({ fault, target, with: { client, do: action } }) =>
      (client === 'service' && action === 'error') ||
      target === 'group-coordinator' ||
      target === 'service-coordinator' ||
      ['instance', 'input'].includes(findFault(fault).needsService ?? ''),
  );

/**
 * @param only the services that the user has selected for this experiment; empty for all
 * @throws UsageError if one of them is not named in --service
 */
export function attackEachService<T extends Experiment>(experiment: T, only: readonly string[] = []): T[] {
  const { name, workload } = experiment;
  const { service } = workload;
  const names = service?.composeServices ?? [];
  const unknown = only.find((each) => !names.includes(each) && each !== service?.composeService);
  if (unknown !== undefined)
    throw new UsageError(`${nameAttack(name, unknown)}: add ${unknown} to the services of --service`);
  if (names.length === 0 || (only.length === 0 && !hitsOneService(experiment))) return [experiment];
  return [...new Set(only.length > 0 ? only : names)].map((composeService) => ({
    ...experiment,
    name: nameAttack(name, composeService),
    workload: { ...workload, service: { ...service, composeService } },
  }));
}
