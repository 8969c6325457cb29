import type { Extension } from '../../session/extension.ts';
import { bisectCommand } from './definition.ts';

export const bisect: Extension = {
  commands: { bisect: { definition: bisectCommand, load: () => import('./command.ts') } },
};
