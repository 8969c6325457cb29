import { z } from 'zod';
import type { Fold } from './fold.ts';

export const rebalances = z
  .int()
  .nonnegative()
  .nullable()
  .describe(
    'Number of times that a consumer of a client library joined its group again after the warm-up; null if there was no such consumer',
  );

export function countRebalances(): Fold<number | null> {
  let isWarm = false;
  let joins: number | null = null;
  return {
    add(entry) {
      if (entry.kind === 'phase' && entry.name === 'steady') isWarm = true;
      if (entry.kind === 'group' && entry.what === 'joined') joins = (joins ?? 0) + Number(isWarm);
    },
    result: () => joins,
  };
}
