/** Measures how clients are affected by a change that somebody else makes to an existing cluster. */
import type { Extension } from '../../session/extension.ts';
import { watchCommands } from './definitions.ts';

export const watch: Extension = {
  commands: {
    watch: { definition: watchCommands.watch, load: () => import('./watch.ts') },
    mark: { definition: watchCommands.mark, load: () => import('./mark.ts') },
  },
  loadResults: () => import('./results.ts'),
  async cleanUp(say) {
    const { listWatches } = await import('./running-watches.ts');
    if (listWatches().every(({ isRunning }) => isRunning)) return;
    await (await import('./finish-interrupted.ts')).finishInterruptedWatches(say);
  },
};
