import { listDeclarations } from '../participants/index.ts';
import type { Planned } from './plan.ts';

export interface FailedStarts {
  add(planned: Planned, hasStarted: boolean): void;
  findSkipReason(planned: Planned): string | undefined;
}

/** One failure can be bad luck, such as a slow registry. */
const mostFailures = 2;

/** Spares a team the wait for a whole night in which its service never starts. */
export function trackFailedStarts(): FailedStarts {
  const starts: { key: string | undefined; hasStarted: boolean }[] = [];
  return {
    add: (planned, hasStarted) => void starts.push({ key: identifyStart(planned), hasStarted }),
    findSkipReason(planned) {
      const key = identifyStart(planned);
      const same = key === undefined ? [] : starts.filter((each) => each.key === key);
      const isHopeless = same.length >= mostFailures && same.every(({ hasStarted }) => !hasStarted);
      return isHopeless ? `${same.length} earlier runs with the same service could not start` : undefined;
    },
  };
}

/** A service may fail only with a login, with certain settings, or with a second instance. */
function identifyStart({ experiment, mode, set, settings }: Planned): string | undefined {
  const [startKey] = listDeclarations(experiment).flatMap((each) => each.startKey ?? []);
  const others = listDeclarations(experiment).flatMap((each) =>
    each.leaves === 'anything' ? each.describe() : [],
  );
  return startKey && JSON.stringify([startKey, mode, set, settings.cluster, others]);
}
