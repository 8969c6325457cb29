/** The one list of features and jobs. */
import { alerts } from '../features/alerts/index.ts';
import { load } from '../features/load/index.ts';
import { mirror } from '../features/mirror/index.ts';
import { service } from '../features/service/index.ts';
import type { Extension } from '../session/extension.ts';

/** The help and the reports show them in this order. */
export const extensions: readonly Extension[] = [
  // Features
  service,
  load,
  mirror,
  alerts,
];

/** Enough to read, judge and show results. */
export async function loadResults(): Promise<void> {
  const [{ installResults }, ...loaded] = await Promise.all([
    import('../judge/extensions/installed.ts'),
    ...extensions.flatMap((each) => each.loadResults?.() ?? []),
  ]);
  installResults(loaded.map(({ results }) => results));
}

/** Everything, to plan and execute runs. */
export async function loadExtensions(): Promise<void> {
  const [{ installSession }, , ...loaded] = await Promise.all([
    import('../session/installed.ts'),
    loadResults(),
    ...extensions.flatMap((each) => each.loadRun?.() ?? []),
  ]);
  for (const { run } of loaded) installSession(run);
}
