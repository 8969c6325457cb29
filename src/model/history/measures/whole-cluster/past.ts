/** Whether a cluster with a past has kept it, and has gone on with its work. */

import { sum } from 'd3-array';
import { z } from 'zod';
import { quoteError } from '../../../cluster/logged-errors.ts';
import { namePartition } from '../../../cluster/partitions.ts';
import { isRoutineError } from '../../../cluster/routine-errors.ts';
import {
  compareWithLedger,
  type Discrepancy,
  discrepancyKinds,
  findReusedProducerIds,
} from '../../checkers/past.ts';
import type { EventOf } from '../../entry.ts';
import { origins } from '../../past.ts';
import { combineFolds, type Fold, listEvents, mapResult } from '../fold.ts';
import type { NamedNode } from '../recovery.ts';
import { causedBy, count, findings, ms } from '../schema.ts';
import { stalls } from '../stalls.ts';
import { ceilMs, overlaps } from '../time.ts';
import { trackFaultSpans } from './fault-spans.ts';
import { nameBroker } from './partition-problem.ts';

const problem = z.object({
  is: z.enum(discrepancyKinds),
  origin: z.enum(origins),
  count: count('Number of affected keys'),
  nodes: z
    .array(z.string())
    .describe('The brokers whose replicas are affected; none if the partition is gone'),
  example: z.string().describe('The first of these keys, with its partition'),
});

const stall = z.object({
  work: z.string(),
  when: z.string().nullable().describe('After which step; null if the work failed from the start'),
  forMs: ms('How long the run waited for it'),
  error: z.string().describe('The last error of the client'),
  logged: z
    .object({ node: z.string(), error: z.string() })
    .nullable()
    .describe('An unusual error of that time'),
  causedBy,
});

export const past = z
  .object({
    acknowledged: count('Records and settings of the past that Kafka acknowledged'),
    replicas: count('The replicas that were compared with the ledger at the end'),
    lost: findings('Keys of the past that lack their last acknowledged value in a replica'),
    revived: findings('Deleted keys of the past that have a value again in a replica'),
    problems: z.array(problem),
    unread: z.array(z.string()).describe('Why parts of the past could not be read'),
    hanging: z
      .array(z.string())
      .optional()
      .describe('The partitions with a transaction that no coordinator will end'),
    reusedProducerIds: z.array(z.number()).describe('The ids that Kafka gave to more than one producer'),
    tiered: count('Those of the acknowledged records that were written to a tiered topic').optional(),
    stalledWork: count('The kinds of work that failed, also before the first step').optional(),
    stalls: z.array(stall).describe('Work that failed although all replicas were in sync'),
  })
  .optional()
  .describe('What became of the workload "past"; missing if it did not run');
export type PastFindings = NonNullable<z.output<typeof past>>;

/** A cluster that refuses the work this often in a row is not just slow. */
const promptFailures = 25;

export function measurePast(nodes: readonly NamedNode[]): Fold<PastFindings | undefined> {
  const machine = stalls();
  const folds = combineFolds({
    machine,
    faults: trackFaultSpans(),
    writes: listEvents('past-write'),
    reads: listEvents('past-read'),
    unread: listEvents('past-unread'),
    hanging: listEvents('past-hanging'),
    stalled: listEvents('work-stalled'),
    errors: listEvents('node-error'),
  });
  return mapResult(folds, ({ faults, writes, reads, unread, hanging, stalled, errors }) => {
    if (writes.length === 0) return undefined;
    const describeStall = ({
      work,
      when,
      failures,
      error,
      fromNs,
      timeNs,
    }: EventOf<'work-stalled'>): PastFindings['stalls'][number] => {
      const span = { fromNs, toNs: timeNs };
      const logged = errors.findLast(
        (each) => each.timeNs > fromNs && each.timeNs <= timeNs && !isRoutineError(each),
      );
      const isStarved = failures < promptFailures && machine.wasStarved(span);
      return {
        work,
        when,
        forMs: ceilMs(timeNs - fromNs),
        error,
        logged: logged === undefined ? null : { node: logged.node, error: quoteError(logged) },
        causedBy: faults.some((each) => overlaps(each, span)) ? 'fault' : isStarved ? 'machine' : 'kafka',
      };
    };
    const found = compareWithLedger(writes, reads);
    const countKind = (kind: Discrepancy['is']): number | null =>
      reads.length === 0 ? null : countKeys(found.filter(({ is }) => is === kind));
    return {
      acknowledged: sum(writes, ({ outcome, entries }) => (outcome === 'ok' ? entries.length : 0)),
      replicas: reads.length,
      lost: countKind('lost'),
      revived: countKind('revived'),
      problems: Array.from(Map.groupBy(found, ({ is, origin }) => `${is} ${origin}`).values(), (same) =>
        describeProblem(same, nodes),
      ),
      unread: unread.map(({ topic, why }) => `${topic} could not be read: ${why}`),
      ...(hanging.length > 0 && {
        hanging: hanging.map(({ topic, partition }) => namePartition(topic, partition)),
      }),
      reusedProducerIds: findReusedProducerIds(writes),
      tiered: writes.filter(({ origin, outcome }) => origin === 'remote segment' && outcome === 'ok').length,
      stalledWork: new Set(stalled.map(({ work }) => work)).size,
      stalls: stalled.map(describeStall),
    };
  });
}

const nameKey = ({ key, partition }: Discrepancy): string => `${key} in ${partition}`;
const countKeys = (found: readonly Discrepancy[]): number => new Set(found.map(nameKey)).size;

function describeProblem(
  same: readonly Discrepancy[],
  nodes: readonly NamedNode[],
): PastFindings['problems'][number] {
  const first = same[0]!;
  const brokers = new Set(same.flatMap(({ broker }) => broker ?? []));
  return {
    is: first.is,
    origin: first.origin,
    count: countKeys(same),
    nodes: Array.from(brokers, (id) => nameBroker(id, nodes)).sort(),
    example: nameKey(first),
  };
}
