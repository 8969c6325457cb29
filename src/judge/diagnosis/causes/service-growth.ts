/** The service held more of a resource than the team allows. */
import { type Resource, resourceNames } from '../../../features/service/measure/resources.ts';
import type { Explanation, Miss } from '../misses.ts';

export function findServiceGrowth({ expectation }: Miss): Explanation<{ resource: Resource }> | undefined {
  const [part, , name] = expectation.measure?.split('.') ?? [];
  const resource = resourceNames.find((each) => part === 'service' && each === name);
  return resource && { evidence: { resource }, key: [resource] };
}
