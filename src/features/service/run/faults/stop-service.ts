/** Shuts an instance of a service down, like a deployment. */
import { serviceFault, shutdownParameters } from './instances.ts';

/** As long as Kubernetes waits. */
const graceMs = 30_000;

export const stopService = serviceFault({
  kind: 'stop-service',
  summary:
    'stops an instance of the service with SIGTERM, followed by SIGKILL after 30 s (in Compose, after its stop_grace_period); healed by starting the instance again',
  parameters: shutdownParameters,
  apply: (instance) => instance.end('SIGTERM', graceMs),
});
