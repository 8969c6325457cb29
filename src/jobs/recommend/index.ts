import type { Extension } from '../../session/extension.ts';
import { recommendCommand } from './definition.ts';

export const recommend: Extension = {
  commands: { recommend: { definition: recommendCommand, load: () => import('./command.ts') } },
};
