/** A standby cluster in another region, to which MirrorMaker 2 copies a topic and its consumer groups. */

import { addToCommands, type Extension } from '../../session/extension.ts';
import { type FlagsOf, option, text } from '../../session/options/option.ts';
import { versions } from '../../session/options/values.ts';
import { defaultMirrorVersion } from './model.ts';

const options = {
  mirrorConfig: text(
    '<file>',
    "your mm2.properties, or Strimzi's KafkaMirrorMaker2 resource; its addresses are replaced (default: MirrorMaker's defaults, with offset sync on)",
  ),
  mirrorVersion: option(
    '<version>',
    `Kafka version of MirrorMaker (default: the version in Strimzi's resource, or ${defaultMirrorVersion})`,
    versions,
  ),
};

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
