import type { Change } from './change.ts';
import { harmful } from './harmful.ts';
import { harmless } from './harmless.ts';
import { misjudged } from './misjudged.ts';
import { traffic } from './traffic.ts';

/** Those that need another version come last, because it costs a boot. */
export const changes: Change[] = [...harmless, ...harmful, ...misjudged, ...traffic].toSorted(
  (a, b) => Number('kafka' in a) - Number('kafka' in b),
);
