import type { SessionExtension } from '../../../session/installed.ts';
import { serviceHealth } from './health-participant.ts';
import { service } from './participant.ts';

export const run: SessionExtension = {
  participants: [service, serviceHealth],
};
