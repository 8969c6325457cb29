/** Shuts the store of a service down, like a failover of a database: every write gets an error. */
import { storeFault } from './store.ts';

const graceMs = 30_000;

export const stopStore = storeFault({
  kind: 'stop-store',
  summary: 'shuts down the container of --store; healed by starting it again',
  apply: (store) => store.end('SIGTERM', graceMs),
  undo: (store) => store.start(),
});
