/** A standby cluster in another region, to which MirrorMaker 2 copies a topic and its consumer groups. */

import { addToCommands, type Extension } from '../../session/extension.ts';
import type { FlagsOf } from '../../session/options/option.ts';
import { options } from './options.ts';

export const mirror: Extension = {
  options: addToCommands(['run', 'sweep', 'library'], {
    'Your standby cluster (for the suite regions):': options,
  }),
  loadResults: () => import('./results.ts'),
  loadRun: () => import('./run/index.ts'),
};

declare module '../../base/extension-types.ts' {
  interface AddedFlags extends FlagsOf<typeof options> {}
}
