/** All checkers, by the names of their results under `safety` in run.json. */
import type { CheckerFactory } from './checker.ts';
import { committedOffsets, noSkips, noUndelivered } from './consumer.ts';
import { noCorruption, noDuplicates, noLostWrites, noPhantoms, noReordering } from './log.ts';
import { replicasAgree } from './replicas.ts';

export const checkers = {
  lost: noLostWrites,
  undelivered: noUndelivered,
  skipped: noSkips,
  duplicates: noDuplicates,
  reordered: noReordering,
  phantom: noPhantoms,
  corrupted: noCorruption,
  divergent: replicasAgree,
  offsetRewinds: committedOffsets,
} as const satisfies Record<string, CheckerFactory>;
