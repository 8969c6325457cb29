/** The patch that `run` writes for the team's files, as suite.json describes it. */
import { z } from 'zod';

export const patchName = 'changes.patch';

export const patchedFile = z.object({
  path: z.string(),
  /** Whether the file only describes production, so that editing it changes nothing there. */
  isCopy: z.boolean(),
  /** The names of the risks and the keys of the settings that the patch handles in this file. */
  covers: z.array(z.string()),
  /** Why the changed file may not be enough for production, as a sentence. */
  caution: z.string().optional(),
});
export type PatchedFile = z.output<typeof patchedFile>;
