import type { Extension } from '../../session/extension.ts';
import { exploreCommand } from './definition.ts';

export const explore: Extension = {
  commands: { explore: { definition: exploreCommand, load: () => import('./command.ts') } },
};
