/** Finds other clusters on the machine, because they disturb the measurement. */
import type { Driver } from '../../model/cluster/driver.ts';

/**
 * @param report gets each new cluster once. `hasStarted`: it was not there at the first call, and a start
 *   takes more processor time than anything that follows
 * @returns a function that looks for them. It ignores errors.
 */
export function observeOtherClusters(
  driver: Pick<Driver, 'findOtherClusters'>,
  report: (what: string, hasStarted: boolean) => void,
): () => Promise<void> {
  let known: Set<string> | undefined;
  return async () => {
    const found = await driver.findOtherClusters().catch(() => []);
    const hasStarted = known !== undefined;
    const does = hasStarted ? 'was started on this machine during the run' : 'is running on this machine';
    for (const cluster of found.filter((each) => !known?.has(each)))
      report(`another cluster (${cluster}) ${does} and may disturb the measurement`, hasStarted);
    known = new Set([...(known ?? []), ...found]);
  };
}
