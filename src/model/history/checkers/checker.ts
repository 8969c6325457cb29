/**
 * A checker reads a history once and looks for violations of one guarantee. Violations count even in an
 * incomplete history. A checker passes only if the final read is complete and the history has the evidence
 * that the checker needs.
 */
import { z } from 'zod';
import { type Event, type Operation, outcomes } from '../entry.ts';
import type { Fold } from '../measures/fold.ts';
import { countOrNull } from '../measures/schema.ts';
import type { WriteLedger } from '../write-ledger.ts';
import { type Forensics, forensics, type LeaderEpochs, trackLeaderEpochs } from './forensics.ts';

export const outcome = z.enum(['passed', 'failed', 'inconclusive']);
export type Outcome = z.output<typeof outcome>;

/** The worst of several outcomes: failed, then inconclusive, then passed. Without any it is inconclusive. */
export function worstOutcome(outcomes: readonly Outcome[]): Outcome {
  if (outcomes.includes('failed')) return 'failed';
  return outcomes.length === 0 || outcomes.includes('inconclusive') ? 'inconclusive' : 'passed';
}

const witness = z.object({
  finding: z.string().describe('What is wrong, as text'),
  value: z
    .string()
    .nullable()
    .describe(
      'The value of the record that violates the guarantee; null if the violation is not about a record',
    ),
  partition: z.int().nonnegative(),
  offsets: z.array(z.int()),
  leaderEpochs: z
    .array(z.int().nullable())
    .describe(
      'For each entry of `operations`, the leader epoch of the partition when the operation completed; null if the epoch was not observed',
    ),
  operations: z.array(
    z.object({
      kind: z.string(),
      process: z.string(),
      invokedNs: z.number().describe('When the operation started, in ns since the start of the run'),
      completedNs: z.number().describe('When the operation completed, in ns since the start of the run'),
      outcome: z.enum(outcomes),
      offset: z.int().nullable(),
      broker: z
        .int()
        .optional()
        .describe('The broker that received the write, or whose replica was read; missing if unknown'),
    }),
  ),
  forensics: forensics
    .optional()
    .describe(
      'Details of a lost record: what is at its offset now, the next leader, and the replicas that still contain the record',
    ),
});
export type Witness = z.output<typeof witness>;

export const witnessLimit = 20;

export const verdict = z.object({
  name: z.string().describe('The guarantee'),
  outcome,
  count: countOrNull(
    'Number of violations; null if the check could neither find a violation nor rule one out',
  ),
  witnesses: z.array(witness).describe(`The first ${witnessLimit} violations`),
});
export type CheckerVerdict = z.output<typeof verdict>;

/** All checkers of a run share one ledger. The caller adds each operation to the ledger first. */
export type CheckerFactory = (writes: WriteLedger) => Fold<CheckerVerdict>;

/** The final read is complete if the run ended after it without trouble, such as a hanging transaction. */
interface FinalRead {
  hasBegun: boolean;
  isComplete: boolean;
  hasRecords: boolean;
}

interface Context {
  writes: WriteLedger;
  /** The state so far. */
  finalRead: Readonly<FinalRead>;
  epochs: LeaderEpochs;
  findings: Findings;
}

interface CheckerRules {
  addOperation?(operation: Operation): void;
  addEvent?(event: Event): void;
  /** Whether the history has what the check needs to pass. Default: the final read found a record. */
  hasEvidence?(): boolean;
  /** Adds the findings that need the whole history. Called only after a complete final read. */
  finish?(findings: Findings): void;
}

export function defineChecker(name: string, createCheck: (context: Context) => CheckerRules): CheckerFactory {
  return (writes) => {
    const epochs = trackLeaderEpochs();
    const finalRead: FinalRead = { hasBegun: false, isComplete: false, hasRecords: false };
    let hasFailed = false;
    const findings = createFindings(name, epochs);
    const check = createCheck({ writes, finalRead, epochs, findings });
    return {
      add(entry) {
        if (entry.type === 'event') {
          epochs.add(entry);
          if (entry.kind === 'trouble') hasFailed ||= finalRead.hasBegun;
          if (entry.kind === 'phase' && entry.name === 'final-read') finalRead.hasBegun = true;
          if (entry.kind === 'phase' && entry.name === 'end')
            finalRead.isComplete = finalRead.hasBegun && !hasFailed;
          check.addEvent?.(entry);
          return;
        }
        if (entry.kind === 'read') finalRead.hasRecords = true;
        check.addOperation?.(entry);
      },
      result() {
        const all = findings.copy();
        if (finalRead.isComplete) check.finish?.(all);
        const hasEvidence = check.hasEvidence?.() ?? finalRead.hasRecords;
        return all.getVerdict(finalRead.isComplete && hasEvidence);
      },
    };
  };
}

export interface Findings {
  /** The functions are called only for the first findings, which become witnesses. */
  add(finding: string, getOperations: () => readonly Operation[], getForensics?: () => Forensics): void;
  /** Adds a finding whose evidence is an event. */
  addPlace(finding: string, place: Pick<Witness, 'partition' | 'offsets'>): void;
  copy(): Findings;
  /** @param canPass whether no finding means that there is no violation */
  getVerdict(canPass: boolean): CheckerVerdict;
}

function createFindings(
  name: string,
  epochs: LeaderEpochs,
  known: { count: number; witnesses: readonly Witness[] } = { count: 0, witnesses: [] },
): Findings {
  const witnesses = [...known.witnesses];
  let { count } = known;
  const add = (createWitness: () => Witness) => {
    count++;
    if (witnesses.length < witnessLimit) witnesses.push(createWitness());
  };
  return {
    add: (finding, getOperations, getForensics) =>
      add(() => ({
        ...createWitness(finding, getOperations(), epochs),
        ...(getForensics !== undefined && { forensics: getForensics() }),
      })),
    addPlace: (finding, place) =>
      add(() => ({ finding, value: null, ...place, leaderEpochs: [], operations: [] })),
    copy: () => createFindings(name, epochs, { count, witnesses }),
    getVerdict(canPass) {
      if (count > 0) return { name, outcome: 'failed', count, witnesses };
      return { name, outcome: canPass ? 'passed' : 'inconclusive', count: canPass ? 0 : null, witnesses };
    },
  };
}

function createWitness(finding: string, operations: readonly Operation[], epochs: LeaderEpochs): Witness {
  const { value, partition } = operations[0]!;
  return {
    finding,
    value,
    partition,
    offsets: [...new Set(operations.flatMap(({ offset }) => offset ?? []))],
    leaderEpochs: operations.map((each) => epochs.getShown(each.partition, each.completedNs)),
    operations: operations.map(
      ({ kind, process, invokedNs, completedNs, outcome, offset = null, broker }) => ({
        kind,
        process,
        invokedNs,
        completedNs,
        outcome,
        offset,
        ...(broker !== undefined && { broker }),
      }),
    ),
  };
}
