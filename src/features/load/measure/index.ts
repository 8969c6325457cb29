/**
 * The measures of the background load. A run has three periods:
 *
 * - *before*: from the end of the warm-up to the first step of the method.
 * - *during*: from then until the faults are healed, and no producer, consumer or replica of the load is
 *   behind.
 * - *after*: the rest. A cluster that never catches up has no such period.
 */

import { max, sum } from 'd3-array';
import { z } from 'zod';
import type { EventOf } from '../../../model/history/entry.ts';
import { trackInjection } from '../../../model/history/measures/faults.ts';
import { combineFolds, type Fold, listEvents, mapResult } from '../../../model/history/measures/fold.ts';
import { bytes, count, findings, ms, msOrNever, rateOrNull } from '../../../model/history/measures/schema.ts';
import { nsPerMs } from '../../../model/history/measures/time.ts';
import { withTraits } from '../../../model/history/measures/traits.ts';
import { loadShape } from '../events.ts';
import { catchUp, listCatchUps } from './catch-up.ts';
import { findOverload, overload } from './overload.ts';
import { comparedMs, loadPhase, measurePhase } from './phase.ts';
import {
  addErrors,
  areConsumersBehind,
  areProducersBehind,
  getRate,
  isLossChecked,
  isMachineSaturated,
} from './samples.ts';
import { canCatchUp, getSpareCapacity } from './spare-capacity.ts';

const caughtUp = (who: string) =>
  msOrNever(
    `Time from the first fault until ${who} had caught up; 0 if they never fell behind, and null if they never caught up`,
  );

export const load = z
  .object({
    requested: loadShape.describe('The load that was requested'),
    before: loadPhase.describe('Before the first fault'),
    during: loadPhase.describe('From the first fault until everything had caught up'),
    after: loadPhase.describe('After that; null if the cluster never caught up'),
    producers: z.object({
      backlogBytes: bytes('Largest amount of data that was due and not acknowledged, in bytes'),
      behindMs: ms('Longest time for which a record was due and not acknowledged'),
      outageMs: ms(
        'Longest time in which a partition acknowledged no write of the load; up to 1 s too short',
      ),
      caughtUpMs: caughtUp("the load's producers"),
    }),
    consumers: z.object({
      lagBytes: bytes("Largest lag of the load's consumers, in bytes"),
      caughtUpMs: caughtUp("the load's consumers"),
    }),
    replicas: z.object({ caughtUpMs: caughtUp("the load's replicas") }),
    spareBytesPerSecond: withTraits(z.number(), { unit: 'bytes/s' })
      .nullable()
      .describe(
        'By how many bytes per second a returning broker can gain on the others, calculated from the capacity; null without one',
      ),
    catchUps: z.array(catchUp).describe('Every time that a broker had to catch up, in order'),
    catchUpMs: msOrNever(
      'Longest time that a broker needed to catch up; null if a replica was still out of sync at the end',
    ),
    stillBehind: count(
      'How many of the three (producers, consumers and replicas) had not caught up when the run ended',
    ),
    overload,
    machineLimit: rateOrNull(
      'The rate that the test machine reached, in bytes per second, if it kept the load from being written; otherwise null',
    ),
    acknowledged: count('Acknowledged records of the load, without those of the data'),
    lost: findings('Acknowledged records of the load whose offsets Kafka assigned again'),
    isLossChecked: z
      .boolean()
      .default(true)
      .describe(
        'false if a partition acknowledged no write at the end, so that it may have lost more records',
      ),
    errors: withTraits(
      z.record(
        z.string(),
        count('Failed requests of the load, by the name of the error; FETCH_ marks those of consumers'),
      ),
      { countsErrors: true },
    ),
  })
  .nullable()
  .describe('The background load; null if the run had none');
export type Load = NonNullable<z.output<typeof load>>;

type Sample = EventOf<'load'>;
/** If the load has not caught up, this many seconds at the end show what held it back. */
const lastSeconds = 10;

export function measureLoad(): Fold<Load | null> {
  const events = combineFolds({
    began: listEvents('load-began'),
    samples: listEvents('load'),
    replicas: listEvents('load-replicas'),
    cpus: listEvents('load-cpus'),
    phases: listEvents('phase'),
    injection: trackInjection(),
    actions: listEvents('action'),
    faults: listEvents('fault-injected'),
    healings: listEvents('fault-healed'),
  });
  return mapResult(events, ({ began: [began], samples: all, cpus, phases, injection, ...found }) => {
    if (began === undefined) return null;
    const { type: _, kind: __, timeNs: ___, processors, ...requested } = began;
    const listPhases = (name: string) =>
      phases.filter((each) => each.name === name).map(({ timeNs }) => timeNs);
    const [steadyNs = Infinity] = listPhases('steady');
    const [recoveryNs = Infinity] = listPhases('recovery');
    // Steps such as `seed` only prepare the cluster. What counts as "before" is the time that follows them.
    const effectNs = Math.min(injection.tookEffectNs ?? Infinity, found.actions[0]?.timeNs ?? Infinity);
    const beganNs = listPhases('fault').findLast((ns) => ns <= effectNs) ?? injection.beganNs ?? recoveryNs;
    const isPrepared = beganNs > (injection.beganNs ?? Infinity) + comparedMs * nsPerMs;
    const samples = all.filter(({ timeNs }) => timeNs > steadyNs);
    const replicas = found.replicas.filter(({ timeNs }) => timeNs > steadyNs);

    const disturbances = [...found.faults, ...found.healings, ...found.actions];
    const disturbedUntilNs = Math.max(...disturbances.map(({ timeNs }) => timeNs));
    const isChecked = isLossChecked(all, disturbedUntilNs);
    const lost = sum(all.map(({ lostRecords }) => lostRecords));

    const behindUntilNs = {
      producers: findEndNs(samples, areProducersBehind),
      consumers: findEndNs(samples, (each) => areConsumersBehind(each, requested)),
      replicas: findEndNs(replicas, ({ brokers }) => brokers.some(({ outOfSync }) => outOfSync > 0)),
    };
    if (!isChecked && behindUntilNs.producers === Infinity) {
      // A topic that is gone has neither consumer lag nor replicas that are out of sync.
      if (requested.consumers > 0) behindUntilNs.consumers = Infinity;
      if (replicas.every(({ timeNs }) => timeNs < disturbedUntilNs)) behindUntilNs.replicas = Infinity;
    }
    const afterNs = Math.max(recoveryNs, ...Object.values(behindUntilNs));
    const sinceFault = (ns: number) =>
      ns === Infinity ? null : Math.max(0, Math.round((ns - (injection.tookEffectNs ?? beganNs)) / nsPerMs));
    const measure = (fromNs: number, toNs: number) =>
      measurePhase(
        samples.filter(({ timeNs }) => timeNs > fromNs && timeNs <= toNs),
        cpus,
        processors,
      );
    const getMost = (read: (sample: Sample) => number) => max(samples, read) ?? 0;

    const catchUps = listCatchUps(requested, replicas, samples, [
      ...listPhases('healing'),
      ...found.healings.map(({ timeNs }) => timeNs),
    ]);
    const overloaded = findOverload(samples, requested.bytesPerSecond);
    const last = samples.slice(-lastSeconds);
    const isHeldBack =
      afterNs === Infinity && recoveryNs < Infinity && canCatchUp(requested) && isMachineSaturated(last);
    return {
      requested,
      before: measure(isPrepared ? beganNs - comparedMs * nsPerMs : steadyNs, beganNs),
      during: measure(beganNs, afterNs),
      after: measure(afterNs, Infinity),
      producers: {
        backlogBytes: getMost(({ backlogBytes }) => backlogBytes),
        behindMs: getMost(({ waitMs }) => waitMs),
        outageMs: getMost(({ silentMs }) => silentMs),
        caughtUpMs: sinceFault(behindUntilNs.producers),
      },
      consumers: {
        lagBytes: getMost(({ lagBytes }) => lagBytes),
        caughtUpMs: sinceFault(behindUntilNs.consumers),
      },
      replicas: { caughtUpMs: sinceFault(behindUntilNs.replicas) },
      spareBytesPerSecond: getSpareCapacity(requested),
      catchUps,
      catchUpMs:
        behindUntilNs.replicas === Infinity ? null : Math.max(0, ...catchUps.map(({ forMs }) => forMs)),
      stillBehind: Object.values(behindUntilNs).filter((ns) => ns === Infinity).length,
      overload: overloaded,
      machineLimit: overloaded?.wasMachineSaturated
        ? overloaded.bytesPerSecond
        : isHeldBack
          ? getRate(last)
          : null,
      acknowledged: sum(all.map(({ writtenBytes }) => writtenBytes)) / requested.recordBytes,
      lost: isChecked || lost > 0 ? lost : null,
      isLossChecked: isChecked,
      errors: addErrors(samples),
    };
  });
}

/** @returns when a state was over for good: Infinity if it never was, and -Infinity if it never began */
function findEndNs<T extends { timeNs: number }>(
  events: readonly T[],
  isInState: (event: T) => boolean,
): number {
  const last = events.findLastIndex(isInState);
  return last < 0 ? -Infinity : (events[last + 1]?.timeNs ?? Infinity);
}
