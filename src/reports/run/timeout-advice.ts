/** The timeouts to change after a single run that missed the team's limit. */
import type { Run } from '../../judge/results/run-json.ts';
import { listMisses } from '../objectives/misses.ts';

export function adviseOnMisses(run: Run): string[] {
  if (run.outcome !== 'failed' || run.objectives === undefined) return [];
  const misses = listMisses(run).filter(({ kind }) => kind === 'outage');
  const changes = misses.flatMap((miss) => miss.changes);
  const byPlace = Map.groupBy(changes, ({ target, library }) =>
    library ? `${library} ${target}s` : `${target}s`,
  );
  return [
    ...new Set(misses.flatMap(({ details }) => details)),
    ...new Set(
      changes.flatMap(({ name, cost, isRisky }) => (isRisky ? `Before you change ${name}: ${cost}` : [])),
    ),
    ...Array.from(byPlace, ([place, same]) => {
      const settings = new Set(same.map(({ name, value }) => `${name}=${value}`));
      return `For the ${place}, set ${[...settings].join(', ')}`;
    }),
  ];
}
