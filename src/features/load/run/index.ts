import type { SessionExtension } from '../../../session/installed.ts';
import { load } from './participant.ts';

export const run: SessionExtension = {
  participants: [load],
};
