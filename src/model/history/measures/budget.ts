/** How much of its budget kafka-chaos used. */
import { z } from 'zod';
import { mergeUsage } from '../../cluster/budget.ts';
import { type Fold, listEvents, mapResult } from './fold.ts';
import { count } from './schema.ts';

const describeUsage = (user: string) => ({
  connections: count(`The most connections that ${user} had open to one broker`),
  handshakes: count(`The most handshakes that ${user} had in progress with one broker`),
  requestsPerSecond: count(`The most requests that ${user} sent to one broker within a second`),
});

export const budget = z
  .object({
    ...describeUsage('kafka-chaos'),
    load: z.object(describeUsage('a load generator')).optional(),
  })
  .nullable()
  .describe('How much of its budget kafka-chaos used; null in results of versions without a budget');

export const measureBudget = (): Fold<z.output<typeof budget>> =>
  mapResult(listEvents('budget'), (events) => {
    const { run, load } = Object.groupBy(events, ({ of }) => of);
    return run === undefined ? null : { ...mergeUsage(run), ...(load && { load: mergeUsage(load) }) };
  });
