import type { SessionExtension } from '../../../session/installed.ts';
import { monitoring } from './participant.ts';

export const run: SessionExtension = {
  participants: [monitoring],
};
