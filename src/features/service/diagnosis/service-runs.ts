import type { Run } from '../../../judge/formats/run-json.ts';
import type { Result } from '../../../judge/formats/suite-json.ts';
import type { MeasuredService } from '../measure/schema.ts';

export type ServiceRun = Run & { service: MeasuredService };

/** The runs of each service, in the order of their execution. */
export function groupByService(results: readonly Result[]): ServiceRun[][] {
  const runs = results.map(({ run }) => run).filter((run): run is ServiceRun => Boolean(run?.service));
  const groups: ServiceRun[][] = [];
  for (const run of runs.sort((a, b) => a.startedAt.localeCompare(b.startedAt))) {
    const own = groups.findLast((group) => isNext(run, group.at(-1)!));
    if (own) own.push(run);
    else groups.push([run]);
  }
  return groups;
}

const isNext = (run: ServiceRun, { mode, experiment, service }: ServiceRun): boolean =>
  run.mode === mode &&
  run.service.earlierFailures?.join() === [...(service.earlierFailures ?? []), experiment].join();
