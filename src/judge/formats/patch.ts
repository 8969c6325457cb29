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

const obstacle = z.object({
  kind: z.enum([
    'broker-limit',
    'encoding',
    'layout',
    'no-effect',
    'output',
    'outside',
    'profile',
    'reassignment',
    'safeguard',
    'secret',
    'sections',
    'set',
    'shared',
    'size',
    'spare-replica',
    'strimzi',
    'variable',
  ]),
  /** The setting or the profile that it concerns. */
  name: z.string().optional(),
});
export type Obstacle = z.output<typeof obstacle>;

/** Changes of one file that belong together, and that the team has to make by hand. */
export const unpatchedPart = patchedFile.pick({ path: true, covers: true }).extend({
  subject: z.enum(['acks', 'isolation.level', 'timeouts', 'topics']),
  obstacle,
});
export type UnpatchedPart = z.output<typeof unpatchedPart>;
