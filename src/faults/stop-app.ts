/** Shuts an instance of a pipeline down, like a deployment. */
import { appFault } from './app-damage.ts';

/** As long as Kubernetes waits. */
const graceMs = 30_000;

export const stopApp = appFault({
  kind: 'stop-app',
  summary:
    'sends SIGTERM to an instance of the pipeline, and SIGKILL after 30 s; healed by starting it again',
  apply: (instance) => instance.end('SIGTERM', graceMs),
});
