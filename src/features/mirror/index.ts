/** A standby cluster in another region, to which MirrorMaker 2 copies a topic and its consumer groups. */
import type { Extension } from '../../session/extension.ts';

export const mirror: Extension = {
  loadResults: () => import('./results.ts'),
  loadRun: () => import('./run/index.ts'),
};
