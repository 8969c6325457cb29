/**
 * Freezes an instance of a service. When it returns, it goes on with work that another instance may have
 * done meanwhile.
 */
import { instanceParameters, serviceFault } from './instances.ts';

export const pauseService = serviceFault({
  kind: 'pause-service',
  summary: 'freezes an instance of the service; healed by resuming it',
  parameters: instanceParameters,
  apply: async (instance) => instance.signal('SIGSTOP'),
  undo: (instance) => instance.signal('SIGCONT'),
});
