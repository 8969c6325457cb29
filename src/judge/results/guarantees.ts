/** What the checkers of a run guarantee, and how all reports name a violation. */
import type { Run } from './run-json.ts';

interface Guarantee {
  /** Where run.json counts the violations. Repeated deliveries to a consumer are allowed. */
  finding: Exclude<keyof Run['safety'], 'acknowledged' | 'redelivered'>;
  /** "acknowledged record", "lost". */
  violation: readonly [noun: string, rest: string];
}

/** By the name of the checker. */
export const guarantees: Readonly<Record<string, Guarantee>> = {
  'no-lost-writes': { finding: 'lost', violation: ['acknowledged record', 'lost'] },
  'no-undelivered': { finding: 'undelivered', violation: ['acknowledged record', 'never delivered'] },
  'no-skips': { finding: 'skipped', violation: ['record', 'skipped by the consumer'] },
  'no-duplicates': { finding: 'duplicates', violation: ['duplicate', 'in the log'] },
  'no-reordering': { finding: 'reordered', violation: ['record', 'out of order'] },
  'no-phantoms': { finding: 'phantom', violation: ['failed write', 'found in the log'] },
  'no-corruption': { finding: 'corrupted', violation: ['corrupted record', 'in the log'] },
  'replicas-agree': {
    finding: 'divergent',
    violation: ['offset', 'with different records on different replicas'],
  },
  'committed-offsets': { finding: 'offsetRewinds', violation: ['committed offset', 'moved backwards'] },
};
