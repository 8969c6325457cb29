/** Freezes the store of a service: writes wait, and get no error. */
import { storeFault } from './store.ts';

export const pauseStore = storeFault({
  kind: 'pause-store',
  summary: 'freezes the container of --store; healed by resuming it',
  apply: async (store) => await store.signal('SIGSTOP'),
  undo: (store) => store.signal('SIGCONT'),
});
