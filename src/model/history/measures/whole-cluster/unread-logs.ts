/** A dead thread shows only in the log of its node, so a run has to know which logs it could not read. */

import { z } from 'zod';
import { logGaps } from '../../../cluster/logged-errors.ts';
import { type Fold, listEvents, mapResult } from '../fold.ts';

const unreadLog = z.object({
  node: z.string(),
  gap: z.enum(logGaps).describe('What the log lacked'),
});
export type UnreadLog = z.output<typeof unreadLog>;
export const unreadLogs = z
  .array(unreadLog)
  .optional()
  .describe('The nodes whose logs could not show every dead thread; missing if there are none');

export const listUnreadLogs = (): Fold<UnreadLog[] | undefined> =>
  mapResult(listEvents('log-gap'), (events) =>
    events.length === 0 ? undefined : events.map(({ node, gap }) => ({ node, gap })),
  );
