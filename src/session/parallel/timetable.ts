/**
 * Decides which clusters may use the processors. A turn begins only if they are free now, and are expected to
 * be free for its later phases. So a boot fills the time in which another cluster waits for a timeout, but
 * does not begin just before that cluster has to restart a broker.
 */

import { sum } from 'd3-array';
import type { Demand, Phase, Turn } from '../../model/cluster/turn.ts';

/** The JVMs of a boot use all processors of a smaller machine. */
export const processorsWhenBusy = 4;
/** For the steps before a reserved phase, which may take more or less time than usual. */
const marginMs = 1_500;
/** A phase that has lasted longer than expected is assumed to go on for this time. */
const overdueMs = 2_000;
/** The estimate for some work is corrected by the slowest of its last few times. */
const rememberedTimes = 3;

/** The place of one cluster in the timetable. */
export interface Seat {
  /** Ends the present turn. @param begin is called when the new turn begins, which may be at once */
  request(turn: Turn, begin?: () => void): void;
  /** Whether it is idle, and busy clusters leave it no processor. */
  isCrowded(): boolean;
}

export interface Timetable {
  addSeat(): Seat;
  /** Begins the turns that fit now. Call it several times a second. */
  review(): void;
}

interface Holding {
  phases: readonly Phase[];
  sinceMs: number;
}

interface Booking {
  fromMs: number;
  toMs: number;
  processors: number;
}

export function createTimetable(processors: number, now: () => number): Timetable {
  const needs: Record<Demand, number> = { idle: 0, calm: 1, busy: Math.min(processors, processorsWhenBusy) };
  const holdings = new Map<Seat, Holding>();
  let waiting: { seat: Seat; turn: Turn; begin(): void }[] = [];
  const slowness = new Map<Phase['work'], number[]>();

  const getDemand = (seat: Seat): Demand => holdings.get(seat)?.phases[0]?.demand ?? 'idle';
  const countFree = (): number => processors - sum(holdings.keys(), (seat) => needs[getDemand(seat)]);

  const book = ({ phases, sinceMs }: Holding): Booking[] => {
    let atMs = sinceMs;
    return phases.map(({ demand, ms, work }, index) => {
      const fromMs = atMs - (index === 0 ? 0 : marginMs);
      // The first boot shows how fast the machine is.
      atMs += ms * Math.max(...((work && (slowness.get(work) ?? slowness.get('boot'))) ?? [1]));
      if (atMs < now()) atMs = now() + overdueMs;
      return { fromMs, toMs: atMs + marginMs, processors: needs[demand] };
    });
  };
  const fits = ({ phases, isDue }: Turn): boolean => {
    if (needs[phases[0]?.demand ?? 'idle'] > countFree()) return false;
    if (isDue) return true;
    const others = [...holdings.values()].map(book);
    // Phases of one cluster overlap by their margins.
    const countUsed = (atMs: number): number =>
      sum(others, (own) => Math.max(0, ...own.map((each) => (covers(each, atMs) ? each.processors : 0))));
    const changesMs = others.flat().map(({ fromMs }) => fromMs);
    return book({ phases, sinceMs: now() }).every((wanted) =>
      [wanted.fromMs, ...changesMs].every(
        (atMs) =>
          !covers(wanted, atMs) ||
          wanted.processors === 0 ||
          wanted.processors + countUsed(atMs) <= processors,
      ),
    );
  };
  const review = (): void => {
    for (const each of waiting) {
      // A turn that is late must not wait for others, too.
      const isBehindLate = !each.turn.isDue && waiting.some(({ turn }) => turn.isDue);
      if (each.turn.phases.length > 0 && (isBehindLate || !fits(each.turn))) continue;
      waiting = waiting.filter((other) => other !== each);
      holdings.set(each.seat, { phases: each.turn.phases, sinceMs: now() });
      each.begin();
    }
  };
  const learn = ({ phases: [phase], sinceMs }: Holding): void => {
    if (phase?.work === undefined || !(phase.ms > 0 && phase.ms < Infinity)) return;
    const times = [...(slowness.get(phase.work) ?? []), (now() - sinceMs) / phase.ms];
    slowness.set(phase.work, times.slice(-rememberedTimes));
  };

  return {
    review,
    addSeat() {
      const seat: Seat = {
        request(turn, begin = () => {}) {
          // A warm-up follows its boot, so that the cluster can start to wait as early as possible.
          const goesOn = turn.isDue || (getDemand(seat) === 'busy' && turn.phases[0]?.demand === 'busy');
          const held = holdings.get(seat);
          if (held !== undefined) learn(held);
          holdings.delete(seat);
          const others = waiting.filter((each) => each.seat !== seat);
          waiting = goesOn ? [{ seat, turn, begin }, ...others] : [...others, { seat, turn, begin }];
          review();
        },
        isCrowded: () =>
          getDemand(seat) === 'idle' &&
          countFree() === 0 &&
          holdings.keys().some((each) => getDemand(each) === 'busy'),
      };
      return seat;
    },
  };
}

const covers = ({ fromMs, toMs }: Booking, atMs: number): boolean => fromMs <= atMs && atMs < toMs;
