import { describeEvent } from '../../../src/reports/terminal.ts';

/** What a watch without a command says when the change may begin. */
export const measuring = describeEvent({
  type: 'event',
  timeNs: 0,
  kind: 'change-began',
  command: null,
  maxOutageMs: null,
  allowed: [],
});
