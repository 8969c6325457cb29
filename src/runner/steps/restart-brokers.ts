import { z } from 'zod';
import { EnvironmentError } from '../../base/errors.ts';
import { restart } from '../../faults/restart.ts';
import type { NodeTarget } from '../../model/cluster/targets.ts';
import { findNodes } from '../../model/cluster/topology.ts';
import { waitForAllReplicas } from '../conditions.ts';
import type { CheckedUse } from '../fault-use.ts';
import { waitForClients } from './await-clients.ts';
import { injectFault } from './inject.ts';
import { defineStep } from './step.ts';

const atMostMs = 90_000;

const useRestart = (target: NodeTarget): CheckedUse => ({
  fault: 'restart',
  target,
  with: restart.parameters.parse({}),
});

/** A careful rolling restart, for any number of brokers. */
export const restartBrokers = defineStep({
  kind: 'restart-brokers',
  // For each broker.
  usualMs: 20_000,
  waitsForClients: true,
  summary: 'restarts the brokers one at a time, and waits for all replicas and clients after each',
  schema: z.strictObject({ do: z.literal('restart-brokers') }),
  describe: () => 'restart the brokers one at a time, and wait for all replicas and clients after each',
  faults: () => [useRestart({ allOf: 'broker' })],
  async execute(_, context) {
    for (const { name } of findNodes(context.cluster.topology, 'broker')) {
      await injectFault(useRestart({ node: name }), context, { optional: false });
      await waitForClients(atMostMs, context, true);
      if (!(await waitForAllReplicas(context, atMostMs)))
        throw new EnvironmentError(
          `the replicas were not in sync within ${atMostMs / 1000} s after ${name} restarted`,
        );
    }
  },
});
