/**
 * Lets runs share the machine. Their workers take turns, and a run whose measurement another run may have
 * disturbed anyway is executed again.
 */

import { mkdirSync, rmSync } from 'node:fs';
import { unlessAborted } from '../../base/promises.ts';
import type { Run } from '../../judge/formats/run-json.ts';
import { activities, getAvailability } from '../../judge/numbers/activities.ts';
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
  wasLate: boolean;
  crowdedAtMs: number[];
}

function openSeat(seat: Seat, review: () => void, openWorker: (takeTurn: TakeTurn) => Executor): Executor {
  let interference: Interference = { wasLate: false, crowdedAtMs: [] };
  let onWait: (() => void) | undefined;
  let keepsMachine = false;
  const takeTurn: TakeTurn = async (turn) => {
    if (keepsMachine) return;
    const askedMs = Date.now();
    const notice = setTimeout(() => onWait?.(), 1_000).unref();
    await new Promise<void>((begin) => seat.request(turn, begin));
    clearTimeout(notice);
    interference.wasLate ||= turn.isDue === true && Date.now() - askedMs > toleratedDelayMs;
  };
  const worker = openWorker(takeTurn);
  const reviews = setInterval(() => {
    review();
    if (seat.isCrowded()) interference.crowdedAtMs.push(Date.now());
  }, reviewEveryMs);

  return {
    async run(plan, reporter, signal) {
      interference = { wasLate: false, crowdedAtMs: [] };
      onWait = () => reporter.progress('waiting while another cluster uses the processors');
      try {
        const run = await worker.run(plan, reporter, signal);
        if (!mayBeDisturbed(run, interference) || hasFoundDamage(run)) return run;
        reporter.say('another run may have disturbed this measurement, so it is repeated');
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

/** Whether a fault lasted too long, or a short outage began while other runs had all processors. */
function mayBeDisturbed(run: Run, { wasLate, crowdedAtMs }: Interference): boolean {
  const startedMs = Date.parse(run.startedAt);
  const outages = activities
    .flatMap((each) => getAvailability(run, each)?.partitions ?? [])
    .flatMap(({ windows }) => windows);
  const beganInCrowd = ({ fromMs }: { fromMs: number }): boolean =>
    crowdedAtMs.some((atMs) => Math.abs(atMs - startedMs - fromMs) <= 2 * reviewEveryMs);
  return wasLate || outages.some((each) => each.atMostMs < longestHiccupMs && beganInCrowd(each));
}

/** A busy machine is no excuse for it, and it may never happen again. */
const hasFoundDamage = (run: Run): boolean =>
  listBrokenCommonChecks(run).length > 0 ||
  run.expectations.some(({ measure, outcome }) => outcome === 'failed' && measure?.startsWith('safety.'));
