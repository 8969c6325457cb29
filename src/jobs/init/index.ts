import type { Extension } from '../../session/extension.ts';
import { initCommand } from './definition.ts';

export const init: Extension = {
  commands: { init: { definition: initCommand, load: () => import('./command.ts') } },
};
