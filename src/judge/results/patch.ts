/** The patch that `run` writes for the team's files, as suite.json describes it. */
import { z } from 'zod';

export const patchName = 'changes.patch';
/** The patch has no lines of context. */
export const applyCommand = ['git', 'apply', '--unidiff-zero'];

export const patchedFile = z.object({
  path: z.string(),
  /** Whether the file only describes production, so that editing it changes nothing there. */
  isCopy: z.boolean(),
  /** The names of the risks and the keys of the settings that the patch handles in this file. */
  covers: z.array(z.string()),
});
export type PatchedFile = z.output<typeof patchedFile>;
