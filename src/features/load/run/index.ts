import { isDeepStrictEqual } from 'node:util';
import type { z } from 'zod';
import type { SessionExtension } from '../../../session/installed.ts';
import { load as feature } from '../results.ts';
import { awaitLoad } from './await-load.ts';
import { readLoadFlags } from './flags.ts';
import { loadSchema, toShape } from './options.ts';
import { load } from './participant.ts';

export const run: SessionExtension = {
  workload: { load: loadSchema.optional() },
  steps: [awaitLoad],
  participants: [load],
  readFlags: readLoadFlags,
  isBusy: ({ load }) => load !== undefined,
  listGaps: ({ name }, { load }) =>
    name === 'upgrade' && load === undefined
      ? [{ subject: 'catch-up under load', reason: 'the rehearsal had no --load', needs: 'load' }]
      : [],
  isAsPlanned({ load, workload }, { workload: { load: planned } }) {
    if (load === null || planned === undefined) return load === null && planned === undefined;
    const requested = toShape(planned, load.requested.brokers, load.requested.replicationFactor);
    return isDeepStrictEqual(
      feature.identity!(load, workload),
      feature.identity!({ ...load, requested }, workload),
    );
  },
};

declare module '../../../base/extension-types.ts' {
  interface AddedWorkloads {
    /** Producers and consumers that keep the cluster busy (docs/guides/load.md). */
    load: z.ZodOptional<typeof loadSchema>;
  }
  interface AddedSteps {
    load: typeof awaitLoad;
  }
}
