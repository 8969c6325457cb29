import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { CheckerVerdict, Witness } from '../../../../src/model/history/checkers/checker.ts';
import { checkers } from '../../../../src/model/history/checkers/index.ts';
import type { Operation } from '../../../../src/model/history/entry.ts';
import { createWriteLedger } from '../../../../src/model/history/write-ledger.ts';
import { consume, event, ns } from '../literals.ts';
import { committed } from './literals.ts';
import {
  at,
  brokers,
  historyOf,
  partitions,
  type Run,
  runs,
  withRecordAtEnd,
  withTransaction,
} from './runs.ts';

type Guarantee = keyof typeof checkers;

/** All checkers, over one ledger of writes, as a run is judged. */
function judge(run: Run): Record<Guarantee, CheckerVerdict> {
  const ledger = createWriteLedger();
  const all = Object.entries(checkers).map(([finding, create]) => [finding, create(ledger)] as const);
  for (const entry of historyOf(run)) {
    if (entry.type === 'operation') ledger.add(entry);
    for (const [, each] of all) each.add(entry);
  }
  return Object.fromEntries(all.map(([finding, each]) => [finding, each.result()])) as Record<
    Guarantee,
    CheckerVerdict
  >;
}

const placeOf = ({ partition, offset }: Pick<Operation, 'partition' | 'offset'>) => `${partition}/${offset}`;

/** Identifies a finding: by the value of its record, or by its place. */
function nameOf(finding: string, { value, partition, offsets }: Witness): string {
  if (finding === 'divergent') return placeOf({ partition, offset: offsets[0]! });
  return finding === 'offsetRewinds' ? `${partition}/${offsets.join('>')}` : value!;
}

/** A run with planted violations, and the expected findings. All other checkers must find nothing. */
interface Plant {
  run: Run;
  found: Partial<Record<Guarantee, string[]>>;
}

/** Picks at least one item, each at most once. */
function pick<T>(from: readonly T[], choices: readonly number[]): T[] {
  return from.length === 0 ? [] : [...new Set(choices.map((choice) => from[choice % from.length]!))];
}

/** @param plant plants violations; undefined if the run has no place for them */
async function expectFound(
  plant: (run: Run, choices: number[], mode: number) => Plant | undefined,
): Promise<void> {
  await fc.assert(
    fc.property(runs, fc.array(fc.nat(), { minLength: 1, maxLength: 6 }), fc.nat(), (run, choices, mode) => {
      const planted = plant(run, choices, mode);
      fc.pre(planted !== undefined);
      for (const [finding, verdict] of Object.entries(judge(planted.run))) {
        const expected = planted.found[finding as Guarantee] ?? [];
        expect({ finding, count: verdict.count, outcome: verdict.outcome }).toEqual({
          finding,
          count: expected.length,
          outcome: expected.length === 0 ? 'passed' : 'failed',
        });
        const names = verdict.witnesses.map((witness) => nameOf(finding, witness));
        if (expected.length <= names.length) expect(names.toSorted()).toEqual(expected.toSorted());
        else for (const name of names) expect(expected).toContain(name);
      }
    }),
  );
}

const isOneOf = (operations: readonly Operation[]) => {
  const values = new Set(operations.map(({ value }) => value));
  return ({ value }: Operation) => values.has(value);
};
const isNoneOf = (operations: readonly Operation[]) => {
  const isOne = isOneOf(operations);
  return (operation: Operation) => !isOne(operation);
};
const values = (operations: readonly Operation[]) => operations.map(({ value }) => value);
const acknowledged = ({ writes }: Run) => writes.filter(({ outcome }) => outcome === 'ok');
const writeOf = (run: Run, { value }: Operation) => run.writes.find((write) => write.value === value)!;
const byTime = (operations: readonly Operation[]) =>
  operations.toSorted((a, b) => a.completedNs - b.completedNs);

/** A slow reference implementation of no-skips. */
function findSkipped({ deliveries, reads }: Run): string[] {
  return partitions.flatMap((partition) => {
    const isHere = (each: Operation) => each.partition === partition;
    const offsets = byTime(deliveries.filter(isHere)).map(({ offset }) => offset!);
    return reads.filter(isHere).flatMap(({ offset, value }) => {
      const by = offsets.findIndex((other) => other > offset!);
      const before = offsets.slice(0, Math.max(by, 0));
      return before.length > 0 && !before.includes(offset!) ? [value] : [];
    });
  });
}

describe('the checkers', () => {
  it('find nothing in a clean run', async () => {
    await expectFound((run) => ({ run, found: {} }));
  });

  it('find all lost records, whether replicas still have them or not, and nothing else', async () => {
    await expectFound((run, choices, mode) => {
      const lost = pick(acknowledged(run), choices);
      const reads = run.reads.filter(isNoneOf(lost));
      if (reads.length === 0) return undefined;
      const isOnReplicas = mode % 2 === 0;
      const replicaReads = isOnReplicas ? run.replicaReads : run.replicaReads.filter(isNoneOf(lost));
      const planted = { ...run, reads, replicaReads };
      for (const { forensics, value } of judge(planted).lost.witnesses) {
        expect(forensics).toMatchObject({
          offset: lost.find((write) => write.value === value)!.offset,
          nowThere: null,
          heldBy: isOnReplicas ? brokers : [],
        });
      }
      return { run: planted, found: { lost: values(lost) } };
    });
  });

  it('find all lost records whose offsets were reused, and name the new records', async () => {
    await expectFound((run, choices) => {
      const lost = pick(acknowledged(run), choices);
      const others = new Map(lost.map(({ value }, i) => [value, `later-0/${i}`]));
      const replaced = (operation: Operation) => {
        const value = others.get(operation.value);
        return value === undefined ? operation : { ...operation, value, leaderEpoch: 99 };
      };
      const planted = {
        ...run,
        reads: run.reads.map(replaced),
        replicaReads: run.replicaReads.map(replaced),
      };
      for (const { forensics, value } of judge(planted).lost.witnesses) {
        expect(forensics?.nowThere).toEqual({ value: others.get(value!), leaderEpoch: 99 });
        expect(forensics?.heldBy).toEqual([]);
      }
      return { run: planted, found: { lost: values(lost), foreign: [...others.values()] } };
    });
  });

  it('find all records that were not delivered, and which of them were skipped, and nothing else', async () => {
    await expectFound((run, choices) => {
      const missed = pick(run.reads, choices);
      const deliveries = run.deliveries.filter(isNoneOf(missed));
      if (deliveries.length === 0) return undefined;
      const planted = { ...run, deliveries };
      const undelivered = values(acknowledged(run).filter(isOneOf(missed)));
      return { run: planted, found: { undelivered, skipped: findSkipped(planted) } };
    });
  });

  it('find all records that were delivered after later ones, and nothing else', async () => {
    await expectFound((run, choices) => {
      const late = pick(run.reads, choices);
      const isLate = isOneOf(late);
      const deliveries = run.deliveries.map((each) => {
        if (!isLate(each) || each.completedNs >= ns(at.lateDelivery)) return each;
        const atNs = ns(at.lateDelivery) + each.offset!;
        return { ...each, scheduledNs: atNs, invokedNs: atNs, completedNs: atNs };
      });
      const planted = { ...run, deliveries };
      return { run: planted, found: { skipped: findSkipped(planted) } };
    });
  });

  it('find all duplicates in any partition, and nothing else', async () => {
    await expectFound((run, choices, mode) => {
      const originals = pick(run.reads, choices);
      const planted = originals.reduce(
        (so, { value, partition }) => withRecordAtEnd(so, mode % 2 === 0 ? partition : mode % 3, value),
        run,
      );
      return { run: planted, found: { duplicates: values(originals) } };
    });
  });

  it('find all reordered writes, and nothing else', async () => {
    await expectFound((run, choices) => {
      const [first] = pick(acknowledged(run), choices);
      const [second] = pick(
        acknowledged(run).filter(
          ({ partition, invokedNs }) => partition === first!.partition && invokedNs > first!.completedNs,
        ),
        choices,
      );
      if (first === undefined || second === undefined) return undefined;
      const valuesAt = new Map([
        [placeOf(first), second.value],
        [placeOf(second), first.value],
      ]);
      const swap = (each: Operation) => ({ ...each, value: valuesAt.get(placeOf(each)) ?? each.value });
      const planted = {
        ...run,
        writes: run.writes.map((write) => {
          if (write === first) return { ...write, offset: second.offset! };
          return write === second ? { ...write, offset: first.offset! } : write;
        }),
        deliveries: run.deliveries.map(swap),
        reads: run.reads.map(swap),
        replicaReads: run.replicaReads.map(swap),
      };
      const reordered = planted.reads.filter((each) => {
        const { completedNs, outcome } = writeOf(planted, each);
        return (
          outcome === 'ok' &&
          planted.reads.some(
            (other) =>
              other.partition === each.partition &&
              other.offset! < each.offset! &&
              writeOf(planted, other).invokedNs > completedNs,
          )
        );
      });
      expect(values(reordered)).toContain(first.value);
      return { run: planted, found: { reordered: values(reordered) } };
    });
  });

  it('find all failed and aborted writes that are in the log, and nothing else', async () => {
    await expectFound((run, choices) => {
      const ghosts = pick(
        run.writes.filter(({ outcome }) => outcome === 'fail'),
        choices,
      );
      const planted = ghosts.reduce((so, { partition, value }) => withRecordAtEnd(so, partition, value), run);
      return { run: planted, found: { phantom: values(ghosts), abortedReads: values(ghosts) } };
    });
  });

  it('find all damaged records on any replica or in deliveries, and nothing else', async () => {
    await expectFound((run, choices, mode) => {
      const damaged = pick(run.reads, choices);
      const isDamaged = isOneOf(damaged);
      const damage = (each: Operation) => (isDamaged(each) ? { ...each, corrupted: true as const } : each);
      const corrupted = values(damaged);
      const onOne = (each: Operation) => (each.broker === brokers[mode % 3] ? damage(each) : each);
      return [
        { run: { ...run, reads: run.reads.map(damage) }, found: { corrupted } },
        { run: { ...run, deliveries: run.deliveries.map(damage) }, found: { corrupted } },
        { run: { ...run, replicaReads: run.replicaReads.map(damage) }, found: { corrupted } },
        {
          run: { ...run, replicaReads: run.replicaReads.map(onOne) },
          found: { corrupted, divergent: damaged.map(placeOf) },
        },
      ][mode % 4];
    });
  });

  it('find all offsets at which one replica differs from the others, and nothing else', async () => {
    await expectFound((run, choices, mode) => {
      const broker = brokers[mode % 3];
      const isLast = (each: Operation) =>
        !run.reads.some(({ partition, offset }) => partition === each.partition && offset! > each.offset!);
      const deviations: ((each: Operation) => Operation[])[] = [
        (each) => [{ ...each, value: `impostor-0/${each.offset}` }],
        (each) => [{ ...each, leaderEpoch: each.leaderEpoch! + 1 }],
        () => [],
      ];
      const deviate = deviations[Math.floor(mode / 3) % 3]!;
      // A replica without its last record ends early, which is a different finding.
      const differing = pick(
        run.reads.filter((each) => deviate(each).length > 0 || !isLast(each)),
        choices,
      );
      const isDiffering = isOneOf(differing);
      const replicaReads = run.replicaReads.flatMap((each) =>
        each.broker === broker && isDiffering(each) ? deviate(each) : [each],
      );
      return { run: { ...run, replicaReads }, found: { divergent: differing.map(placeOf) } };
    });
  });

  it('find every replica that ends early or is empty, and nothing else', async () => {
    await expectFound((run, choices, mode) => {
      const partition = partitions[mode % 3];
      const here = run.reads.filter((each) => each.partition === partition);
      const short = pick(brokers, choices);
      const cut = 1 + (choices[0]! % 5);
      const isCut = isOneOf(here.slice(-cut));
      const replicaReads = run.replicaReads.filter((each) => !(short.includes(each.broker!) && isCut(each)));
      const allWereRead = brokers.every((broker) => replicaReads.some((each) => each.broker === broker));
      if (here.length === 0 || !allWereRead) return undefined;
      // Each is empty, or ends with the same record.
      const end = here.at(-cut - 1) ?? here.at(-1)!;
      return { run: { ...run, replicaReads }, found: { divergent: short.map(() => placeOf(end)) } };
    });
  });

  it('find all aborted records that only the running consumer received, and nothing else', async () => {
    await expectFound((run, choices, mode) => {
      const aborted = pick(
        run.writes.filter(({ outcome }) => outcome === 'fail'),
        choices,
      );
      // Before or after the producer has learned of the abort.
      const deliveries = aborted.map(({ value, partition, invokedNs }) =>
        consume(mode % 2 === 0 ? invokedNs / 1e6 + 0.5 : at.lateDelivery, value, 0, { partition }),
      );
      const planted = { ...run, deliveries: [...run.deliveries, ...deliveries] };
      return { run: planted, found: { abortedReads: values(aborted), skipped: findSkipped(planted) } };
    });
  });

  it('find all timed-out writes that vanish after their delivery, and nothing else', async () => {
    await expectFound((run, choices) => {
      const vanished = pick(
        run.reads.filter((each) => writeOf(run, each).outcome === 'unknown'),
        choices,
      );
      const isKept = isNoneOf(vanished);
      const planted = {
        ...run,
        reads: run.reads.filter(isKept),
        replicaReads: run.replicaReads.filter(isKept),
      };
      return { run: planted, found: { vanished: values(vanished) } };
    });
  });

  it('find no transaction that is wholly visible or not at all, whatever the outcome of its commit', async () => {
    await expectFound((run, choices) => {
      const kinds: [Operation['outcome'], number[]][] = [
        ['ok', partitions],
        ['fail', []],
        ['unknown', partitions],
        ['unknown', []],
      ];
      const planted = choices.reduce((so, choice, i) => withTransaction(so, i, ...kinds[choice % 4]!), run);
      return { run: planted, found: {} };
    });
  });

  it('find a transaction with an unknown outcome that is half visible, and nothing else', async () => {
    await expectFound((run, choices) => {
      const visible = pick(partitions, choices);
      const missing = partitions.find((each) => !visible.includes(each));
      if (missing === undefined) return undefined;
      const planted = withTransaction(run, 0, 'unknown', visible);
      return { run: planted, found: { tornTransactions: [`transactions-${missing}/1000`] } };
    });
  });

  it('find all records that were acknowledged or delivered in another place, and nothing else', async () => {
    await expectFound((run, choices, mode) => {
      const moved = pick(acknowledged(run), choices);
      const move = (change: (each: Operation) => Partial<Operation>) => (each: Operation) =>
        isOneOf(moved)(each) ? { ...each, ...change(each) } : each;
      const toNextOffset = move(({ offset }) => ({ offset: offset! + 1 }));
      const toNextPartition = move(({ partition }) => ({ partition: (partition + 1) % partitions.length }));
      const planted = [
        { ...run, writes: run.writes.map(toNextOffset) },
        { ...run, writes: run.writes.map(toNextPartition) },
        { ...run, deliveries: run.deliveries.map(toNextOffset) },
      ][mode % 3]!;
      return { run: planted, found: { misplaced: values(moved), skipped: findSkipped(planted) } };
    });
  });

  it('find all records that nobody wrote, and nothing else', async () => {
    await expectFound((run, choices) => {
      // One looks like a record of the probe.
      const foreign = choices.map((choice, i) =>
        choice % 2 === 0 ? `stranger ${i}` : `probe-0/${9_000 + i}`,
      );
      const planted = foreign.reduce((so, value, i) => withRecordAtEnd(so, choices[i]! % 3, value), run);
      return { run: planted, found: { foreign } };
    });
  });

  it('find each hanging transaction, although it keeps the final read from completing', async () => {
    await fc.assert(
      fc.property(runs, fc.constantFrom(...partitions), fc.nat(30), (run, partition, offset) => {
        const others = [
          ...run.others,
          event(at.replicas, { kind: 'hanging-transaction', partition, offset }),
          event(at.replicas, { kind: 'trouble', what: 'a partition could be read only in part' }),
        ];
        const { hangingTransactions, ...rest } = judge({ ...run, others });
        expect(hangingTransactions).toMatchObject({
          outcome: 'failed',
          witnesses: [{ partition, offsets: [offset] }],
        });
        for (const verdict of Object.values(rest)) expect(verdict.outcome).toBe('inconclusive');
      }),
    );
  });

  it('find each decrease of a committed offset, and nothing else', async () => {
    const offset = fc.nat(30);
    await fc.assert(
      fc.property(
        runs,
        fc.array(fc.tuple(fc.constantFrom(...partitions), offset), { minLength: 1 }),
        (run, all) => {
          const commits = all.map(([partition, to], i) => committed(3_000 + i, to, partition));
          const back = partitions.flatMap((partition) => {
            const offsets = all.filter(([where]) => where === partition).map(([, to]) => to);
            return offsets.flatMap((to, i) =>
              i > 0 && offsets[i - 1]! > to ? [`${partition}/${offsets[i - 1]}>${to}`] : [],
            );
          });
          const { offsetRewinds, ...others } = judge({ ...run, commits });
          expect(offsetRewinds.count).toBe(back.length);
          for (const witness of offsetRewinds.witnesses)
            expect(back).toContain(nameOf('offsetRewinds', witness));
          for (const verdict of Object.values(others)) expect(verdict).toMatchObject({ outcome: 'passed' });
        },
      ),
    );
  });
});
