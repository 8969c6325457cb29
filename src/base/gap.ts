/** Something that kafka-chaos did not check, although a reader could think so. */
import { z } from 'zod';

const need = z.enum(['cluster-copy', 'permissions', 'client-config', 'acks', 'client', 'load']);
export type GapNeed = z.output<typeof need>;

/** A subject and a reason are enough. The other fields only shorten the summary beside a verdict. */
export const gapSchema = z.object({
  /** Such as "your topics". */
  subject: z.string(),
  /** Completes "because …". */
  reason: z.string(),
  needs: need.optional().describe('What kafka-chaos needs to check it'),
  isMinorInUpgrade: z.boolean().optional().describe('Whether the terminal leaves it out beside a Go'),
});
export type Gap = z.output<typeof gapSchema>;

export const describeGap = ({ subject, reason }: Gap): string =>
  `Not checked: ${subject}, because ${reason}.`;
