/** The API of the service neither answered nor refused some requests. */
import type { Explanation, Miss } from '../misses.ts';

export const findHangingApi = ({ expectation }: Miss): Explanation<null> | undefined =>
  expectation.measure === 'service.requests.timedOut' ? { evidence: null } : undefined;
