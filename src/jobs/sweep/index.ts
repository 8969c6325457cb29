import type { Extension } from '../../session/extension.ts';
import { sweepCommand } from './definition.ts';

export const sweep: Extension = {
  commands: { sweep: { definition: sweepCommand, load: () => import('./command.ts') } },
  lists: { studies: async () => (await import('./study.ts')).studyList },
};
