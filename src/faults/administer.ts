/** An administrator changes the topics or settings of the cluster's past, and the ledger follows. */
import { z } from 'zod';
import { EnvironmentError, UsageError } from '../base/errors.ts';
import { unlessAborted } from '../base/promises.ts';
import { type OperationName, operations } from '../kafka/past/operations.ts';
import { defineFault, NoEffectError } from './fault.ts';

export const administer = defineFault({
  kind: 'administer',
  summary: 'does everyday administration in a cluster with a past (workload.past); nothing to heal',
  target: 'cluster',
  isMomentary: true,
  leavesTraces: true,
  needs: [],
  needsPast: true,
  sparesService: () => true,
  explainHarm: () => 'it needs a past, which changes the settings of all brokers',
  parameters: z.strictObject({
    operation: z
      .enum(Object.keys(operations) as OperationName[])
      .describe('what to do; move-replicas only begins the reassignments'),
    wait: z
      .boolean()
      .default(true)
      .describe('whether the next step waits for the operation; otherwise, the healing does'),
  }),
  describe: ({ operation }) => `administer ${operation}`,
  async inject({ past, signal }, _, { operation, wait }) {
    if (past === undefined) throw new UsageError('administer works only in an experiment with workload.past');
    const done = unlessAborted(past.administer(operation), signal);
    done.catch(() => {});
    return {
      evidence: { operation, ...(wait && { done: await done }) },
      undo: async () => {},
      awaitHealed: async () => ({ done: await done.catch(throwAsMiss) }),
    };
  },
});

/** Kafka may refuse an operation during another fault. */
function throwAsMiss(error: Error): never {
  throw error instanceof EnvironmentError ? new NoEffectError(error.message) : error;
}
