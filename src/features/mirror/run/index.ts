import type { z } from 'zod';
import type { SessionExtension } from '../../../session/installed.ts';
import { risks } from '../risks/index.ts';
import { failOver } from './fail-over.ts';
import { checkSelection, readMirrorFlags } from './flags.ts';
import { killMirror } from './kill-mirror.ts';
import { mirrorSchema } from './options.ts';
import { mirror } from './participant.ts';

export const run: SessionExtension = {
  workload: { mirror: mirrorSchema.optional() },
  faults: [killMirror],
  steps: [failOver],
  participants: [mirror],
  readFlags: readMirrorFlags,
  checkSelection,
  risks,
};

declare module '../../../base/extension-types.ts' {
  interface AddedWorkloads {
    /** A standby cluster, to which MirrorMaker 2 copies a topic (docs/guides/regions.md). */
    mirror: z.ZodOptional<typeof mirrorSchema>;
  }
  interface AddedFaults {
    mirror: typeof killMirror;
  }
  interface AddedSteps {
    mirror: typeof failOver;
  }
}
