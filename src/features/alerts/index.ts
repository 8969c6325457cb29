/** The team's alert rules, which Prometheus evaluates during a run. */
import type { Extension } from '../../session/extension.ts';

export const alerts: Extension = {
  loadResults: () => import('./results.ts'),
  loadRun: () => import('./run/index.ts'),
};
