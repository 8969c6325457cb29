/**
 * Lets runs share the machine. Their workers take turns, and a run whose measurement another run may have
 * disturbed anyway is executed again.
 */

import { mkdirSync, rmSync } from 'node:fs';
import { unlessAborted } from '../../base/promises.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { findAvailability, listValues } from '../../judge/numbers/measures.ts';
import { listBrokenCommonChecks } from '../../judge/verdicts/checks/index.ts';
import type { TakeTurn } from '../../model/cluster/turn.ts';
import type { Executor } from '../../runner/suite/run-suite.ts';
import { createTimetable, type Seat } from './timetable.ts';

const reviewEveryMs = 200;
/** No probe can tell a fault that lasts this much longer from one that ends in time. */
const toleratedDelayMs = 250;
/** Busy processors cause no longer outage than this. */
const longestHiccupMs = 3_000;

/** @returns a function that opens an executor with a seat in the common timetable */
export function shareMachine(
  processors: number,
  openWorker: (takeTurn: TakeTurn) => Executor,
): () => Executor {
  const timetable = createTimetable(processors, Date.now);
  return () => openSeat(timetable.addSeat(), timetable.review, openWorker);
}

/** What other runs have done to a run. The times are those of the system clock. */
interface Interference {
  /** When it began to wait for a turn. */
  waits: { atMs: number; isDue: boolean }[];
  crowdedAtMs: number[];
}

function openSeat(seat: Seat, review: () => void, openWorker: (takeTurn: TakeTurn) => Executor): Executor {
  let interference: Interference = { waits: [], crowdedAtMs: [] };
  let onWait: (() => void) | undefined;
  let keepsMachine = false;
  const takeTurn: TakeTurn = async (turn) => {
    if (keepsMachine) return;
    const askedMs = Date.now();
    const notice = setTimeout(() => onWait?.(), 1_000).unref();
    await new Promise<void>((begin) => seat.request(turn, begin));
    clearTimeout(notice);
    if (Date.now() - askedMs > toleratedDelayMs)
      interference.waits.push({ atMs: askedMs, isDue: turn.isDue ?? false });
  };
  const worker = openWorker(takeTurn);
  const reviews = setInterval(() => {
    review();
    if (seat.isCrowded()) interference.crowdedAtMs.push(Date.now());
  }, reviewEveryMs);

  return {
    async run(plan, reporter, signal) {
      interference = { waits: [], crowdedAtMs: [] };
      onWait = () => reporter.progress('waiting while another cluster uses the processors');
      try {
        const run = await worker.run(plan, reporter, signal);
        const disturbance = findDisturbance(run, interference);
        if (disturbance === undefined || hasFoundDamage(run)) return run;
        reporter.say(`${disturbance} while another cluster used the processors, so the run is repeated`);
        await unlessAborted(takeTurn({ phases: [{ demand: 'busy', ms: Infinity }] }), signal);
        keepsMachine = true;
        rmSync(plan.folder, { recursive: true });
        mkdirSync(plan.folder);
        return await worker.run(plan, reporter, signal);
      } finally {
        [keepsMachine, onWait] = [false, undefined];
        seat.request({ phases: [] });
      }
    },
    async [Symbol.asyncDispose]() {
      using cleanUp = new DisposableStack();
      cleanUp.defer(() => seat.request({ phases: [] }));
      cleanUp.defer(() => clearInterval(reviews));
      await worker[Symbol.asyncDispose]();
    },
  };
}

function findDisturbance(run: Run, { waits, crowdedAtMs }: Interference): string | undefined {
  const availabilities = new Set(
    listValues(run).flatMap(({ measure }) => findAvailability(run, measure) ?? []),
  );
  const outages = [...availabilities]
    .flatMap(({ partitions }) => partitions.flatMap(({ windows }) => windows))
    .map(({ fromMs, atMostMs }) => ({ beganMs: Date.parse(run.startedAt) + fromMs, lastedMs: atMostMs }));
  const isInOutage = (atMs: number): boolean =>
    outages.some(({ beganMs, lastedMs }) => beganMs < atMs && atMs < beganMs + lastedMs);
  const beginsHiccup = (atMs: number): boolean =>
    outages.some(
      ({ beganMs, lastedMs }) => lastedMs < longestHiccupMs && Math.abs(atMs - beganMs) <= 2 * reviewEveryMs,
    );
  if (waits.some(({ atMs, isDue }) => isDue || isInOutage(atMs))) return 'a step had to wait';
  return crowdedAtMs.some(beginsHiccup) ? 'a short outage began' : undefined;
}

/** A busy machine is no excuse for it, and it may never happen again. */
const hasFoundDamage = (run: Run): boolean =>
  listBrokenCommonChecks(run).length > 0 ||
  run.expectations.some(({ measure, outcome }) => outcome === 'failed' && measure?.startsWith('safety.'));
