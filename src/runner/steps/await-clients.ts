/**
 * Keeps a fault in place until everybody has recovered without help. Healing it earlier would hide long
 * timeouts.
 */
import { z } from 'zod';
import { waitUntil } from '../../base/promises.ts';
import { endOffsets } from '../../kafka/requests/final-reader.ts';
import { waitUntilWritable } from '../conditions.ts';
import { milliseconds } from '../experiment/data-file.ts';
import { defineStep, type StepContext } from './step.ts';

/** An outage that ends with this step must be clearly longer than its limit. */
const beyondLimitMs = 5_000;

export const awaitClients = defineStep({
  kind: 'await-clients',
  usualMs: 16_000,
  waitsForClients: true,
  onlyWaits: true,
  summary: 'waits until Kafka, all client libraries and the service work again',
  schema: z.strictObject({
    do: z.literal('await-clients'),
    atMostMs: milliseconds.describe(
      'after this time, the next step begins anyway; a longer --max-outage extends it',
    ),
  }),
  describe: ({ atMostMs }) => `wait until Kafka and all clients work again, at most ${atMostMs / 1000} s`,
  execute: ({ atMostMs }, context) => waitForClients(atMostMs, context),
});

/** @param isBrokerBack no healing can release a missing record, so it is awaited only up to the limit */
export async function waitForClients(
  atMostMs: number,
  context: StepContext,
  isBrokerBack = false,
): Promise<void> {
  const { probe, clock, admin, topic, participants, userService, maxOutageMs = 0, signal } = context;
  const deadlineMs = performance.now() + Math.max(atMostMs, maxOutageMs + beyondLimitMs);
  const getLeftMs = (): number => Math.max(0, deadlineMs - performance.now());
  if (!(await waitUntilWritable(probe, clock, getLeftMs(), signal))) return;

  let ends: ReadonlyMap<number, number> | undefined;
  const haveResumed = async (): Promise<boolean> => {
    ends ??= await endOffsets(admin, topic).catch(() => undefined);
    return ends !== undefined && participants.areServed() && participants.haveFinishedReading(ends);
  };
  await waitUntil(haveResumed, { atMostMs: getLeftMs(), signal });
  await userService?.untilFlowing?.(getLeftMs());
  const worthMs = isBrokerBack && maxOutageMs > 0 ? maxOutageMs + beyondLimitMs : Infinity;
  // Healing would release the records that still wait for the broken broker.
  if (context.faults.any()) await userService?.untilDelivered?.(Math.min(getLeftMs(), worthMs));
}
