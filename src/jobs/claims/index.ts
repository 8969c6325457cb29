import type { Extension } from '../../session/extension.ts';
import { claimsCommand } from './definition.ts';

export const claims: Extension = {
  commands: { claims: { definition: claimsCommand, load: () => import('./command.ts') } },
  lists: { claims: async () => (await import('./claims.ts')).claimList },
};
