/**
 * Kills an instance of a service, like a crash or the out-of-memory killer: it commits nothing, and does not
 * leave its group.
 */
import { instanceParameters, serviceFault } from './instances.ts';

export const killService = serviceFault({
  kind: 'kill-service',
  summary: 'kills an instance of the service with SIGKILL; healed by starting it again',
  parameters: instanceParameters,
  apply: (instance) => instance.end('SIGKILL'),
});
