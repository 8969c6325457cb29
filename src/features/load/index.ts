/** Producers and consumers that keep the cluster busy. */
import type { Extension } from '../../session/extension.ts';

export const load: Extension = {
  loadResults: () => import('./results.ts'),
  loadRun: () => import('./run/index.ts'),
};
