import { sum } from 'd3-array';
import { boundOf } from '../../base/text/quantity.ts';
import { pluralize } from '../../base/text/words.ts';
import type { JudgedExpectation, Run } from '../formats/run-json.ts';

interface Guarantee {
  /** Where run.json counts the violations. Repeated deliveries to a consumer are allowed. */
  finding: Exclude<keyof Run['safety'], 'acknowledged' | 'redelivered'>;
  /** "acknowledged record", "lost". */
  violation: readonly [noun: string, rest: string];
  /** What a clause says after the noun, if "was" or "were" and the rest do not fit. */
  predicate?: string;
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
    predicate: 'had different records on different replicas',
  },
  'committed-offsets': {
    finding: 'offsetRewinds',
    violation: ['committed offset', 'moved backwards'],
    predicate: 'moved backwards',
  },
};

interface Anomaly {
  finding: keyof Run['safety'];
  describe(count: number): string;
}

/** What further checkers find, by their names. Every run judges these, so they are no metrics. */
export const anomalies: Readonly<Record<string, Anomaly>> = {
  'no-hanging-transactions': {
    finding: 'hangingTransactions',
    describe: (count) =>
      `a hanging transaction blocks read_committed consumers on ${pluralize(count, 'partition')}`,
  },
  'no-torn-transactions': {
    finding: 'tornTransactions',
    describe: (count) => `consumers see only a part of ${pluralize(count, 'transaction')}`,
  },
  'no-aborted-reads': {
    finding: 'abortedReads',
    describe: (count) =>
      `the consumer received ${pluralize(count, 'record')} whose write was aborted or rejected`,
  },
  'no-vanished-records': {
    finding: 'vanished',
    describe: (count) => `the log lacks ${pluralize(count, 'record')} that the consumer had received`,
  },
  'no-misplaced-records': {
    finding: 'misplaced',
    describe: (count) =>
      `the clients and the log disagree on the partition or offset of ${pluralize(count, 'record')}`,
  },
  'no-foreign-records': {
    finding: 'foreign',
    describe: (count) => `the log has ${pluralize(count, 'record')} that no producer of the run has sent`,
  },
};

/** What the run found, such as "lost", if the expectation allows none of it in the test topic. */
export const findViolation = ({ measure = '', measured, bound }: JudgedExpectation): string | undefined =>
  measured && bound === boundOf({ equals: 0 }) ? /(?:^|\.)safety\.(\w+)$/.exec(measure)?.[1] : undefined;

/** The same words for a run, a night, an upgrade and a watch. */
export const describeLoss = (records: number, client?: string): string =>
  `the test topic lost ${pluralize(records, 'acknowledged record')}${client ? ` of ${client}` : ''}`;

/** "3 records were out of order (java)"; undefined if no guarantee of the test topic has this finding. */
export function describeViolation(finding: string, count: number, client?: string): string | undefined {
  if (finding === 'lost') return describeLoss(count, client);
  const guarantee = Object.values(guarantees).find((each) => each.finding === finding);
  if (guarantee === undefined) return undefined;
  const [noun, rest] = guarantee.violation;
  const predicate = guarantee.predicate ?? `${count === 1 ? 'was' : 'were'} ${rest}`;
  return `${pluralize(count, noun)} ${predicate}${client ? ` (${client})` : ''}`;
}

/** The findings in the test topic include those of the clients, which have their own expectations. */
export function repeatsClients(
  { measure, measured }: JudgedExpectation,
  { expectations }: Pick<Run, 'expectations'>,
): boolean {
  const ofClients = expectations.filter(
    (each) => each.outcome === 'failed' && /^clients\.[^.]+\.(.+)/.exec(each.measure ?? '')?.[1] === measure,
  );
  return (
    measure !== undefined && ofClients.length > 0 && measured === sum(ofClients, (each) => each.measured)
  );
}
