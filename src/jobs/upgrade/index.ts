/** Rehearses a rolling upgrade or a migration to KRaft on a test cluster. */
import type { Extension } from '../../session/extension.ts';
import { upgradeCommand } from './definition.ts';

export const upgrade: Extension = {
  commands: { upgrade: { definition: upgradeCommand, load: () => import('./command.ts') } },
  documents: { marker: 'upgrade.json', load: () => import('./stored-documents.ts') },
  loadResults: () => import('./results.ts'),
  loadRun: () => import('./run/index.ts'),
};
