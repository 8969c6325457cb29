/** The team's own service, judged by its records or by its health check. */
import type { Extension } from '../../session/extension.ts';

export const service: Extension = {
  loadResults: () => import('./results.ts'),
  loadRun: () => import('./run/index.ts'),
};
