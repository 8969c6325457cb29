/** Rehearses a rolling upgrade or a migration to KRaft on a test cluster. */
import type { Extension } from '../../session/extension.ts';

export const upgrade: Extension = {
  loadResults: () => import('./results.ts'),
};
