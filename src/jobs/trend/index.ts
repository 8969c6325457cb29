import type { Extension } from '../../session/extension.ts';
import { trendCommand } from './definition.ts';

export const trend: Extension = {
  commands: { trend: { definition: trendCommand, load: () => import('./command.ts') } },
};
