/** Expectations about clients that the run does not have. */
import type { Measure } from '../../results/measures.ts';
import type { Workload } from './workload.ts';

/** @returns what the workload lacks to measure this: an option, or a field of an experiment's workload */
export function findMissingClient(measure: Measure, workload: Workload): string | undefined {
  const [part, name] = measure.split('.');
  if (part === 'app') return workload.app === undefined ? '--app' : undefined;
  if (part === 'pipeline') return workload.pipeline === undefined ? '--pipeline or --input' : undefined;
  if (part === 'load') return workload.load === undefined ? '--load' : undefined;
  if (part === 'mirror') return workload.mirror === undefined ? 'workload.mirror' : undefined;
  if (part === 'admin') return workload.administer === undefined ? 'workload.administer' : undefined;
  if (part === 'newClients') return workload.newClients === undefined ? 'workload.newClients' : undefined;
  // The run's own consumer group is over kafkajs.
  const isOther = part === 'clients' || (part === 'groups' && name !== 'kafkajs');
  const has = workload.applications.some(({ client }) => client === name);
  return isOther && !has ? `--client ${name}` : undefined;
}
