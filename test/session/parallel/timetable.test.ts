import { sum } from 'd3-array';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import type { Demand, Phase } from '../../../src/model/cluster/turn.ts';
import { createTimetable } from '../../../src/session/parallel/timetable.ts';

const phase =
  (demand: Demand) =>
  (seconds: number, work?: Phase['work']): Phase => ({ demand, ms: seconds * 1_000, ...(work && { work }) });
const [idle, calm, busy] = [phase('idle'), phase('calm'), phase('busy')];

function openTimetable(processors = 2) {
  let nowMs = 0;
  const timetable = createTimetable(processors, () => nowMs);
  return {
    join(...phases: Phase[]) {
      const seat = timetable.addSeat();
      let hasBegun = false;
      const ask = (phases: Phase[], isDue = false) => {
        hasBegun = false;
        seat.request({ phases, isDue }, () => {
          hasBegun = true;
        });
      };
      ask(phases);
      return { ...seat, ask, hasBegun: () => hasBegun };
    },
    pass(seconds: number) {
      nowMs += seconds * 1_000;
      timetable.review();
    },
  };
}

test('a boot waits for a measurement, but two measurements share two processors', () => {
  const { join } = openTimetable();
  const [first, second, third] = [join(calm(5)), join(calm(5)), join(busy(5))];
  expect([first, second, third].map((each) => each.hasBegun())).toEqual([true, true, false]);
  first.ask([]);
  expect(third.hasBegun()).toBe(false);
  second.ask([]);
  expect(third.hasBegun()).toBe(true);
});

test.each([
  [4, 1],
  [8, 2],
  [16, 4],
])('%i processors boot %i clusters at once', (processors, clusters) => {
  const { join } = openTimetable(processors);
  const seats = Array.from({ length: 6 }, () => join(busy(5)));
  expect(seats.filter((each) => each.hasBegun())).toHaveLength(clusters);
});

test('a boot fills the wait of another run only if it ends before that run restarts its brokers', () => {
  const { join } = openTimetable();
  const waiting = join(idle(20), busy(8));
  expect(join(busy(19)).hasBegun()).toBe(false);
  expect(join(busy(10)).hasBegun()).toBe(true);
  expect(waiting.isCrowded()).toBe(true);
});

test('a measurement begins only when its restart will not meet that of another run', () => {
  const { join, pass } = openTimetable();
  join(idle(20), busy(8));
  const second = join(calm(3), idle(20), busy(8));
  pass(5);
  expect(second.hasBegun()).toBe(false);
  pass(4);
  expect(second.hasBegun()).toBe(true);
});

test('after a slow boot, the next one is expected to be slow too', () => {
  const { join, pass } = openTimetable();
  const first = join(busy(7, 'boot'));
  pass(21);
  first.ask([idle(20), busy(8)]);
  expect(join(busy(7, 'boot')).hasBegun()).toBe(false);
});

test('a fault that has to end waits for the busy run, and then goes first', () => {
  const { join } = openTimetable();
  const [due, booting, other] = [join(idle(20), busy(8)), join(busy(5)), join(busy(5))];
  due.ask([busy(8)], true);
  expect(due.hasBegun()).toBe(false);
  booting.ask([busy(5)]);
  expect([due, booting, other].map((each) => each.hasBegun())).toEqual([true, false, false]);
});

test('the processors are never overbooked, and every turn comes', async () => {
  const phases = fc.array(
    fc.record({
      demand: fc.constantFrom<Demand>('idle', 'calm', 'busy'),
      ms: fc.constantFrom(0, 3_000, 20_000, Infinity),
    }),
    { maxLength: 3 },
  );
  const turns = fc.array(fc.record({ phases, isDue: fc.boolean() }), { maxLength: 6 });
  await fc.assert(
    fc.property(fc.constantFrom(1, 2, 5, 8), fc.array(turns, { maxLength: 5 }), (processors, runs) => {
      let nowMs = 0;
      const timetable = createTimetable(processors, () => nowMs);
      const lanes = runs.map((own) => ({
        left: [...own, { phases: [] }],
        seat: timetable.addSeat(),
        uses: 0,
        waits: false,
      }));
      const checkUse = vi.fn(() => expect(sum(lanes, ({ uses }) => uses)).toBeLessThanOrEqual(processors));
      for (; nowMs < 100_000; nowMs += 1_000) {
        timetable.review();
        for (const lane of lanes.filter(({ waits, left }) => !waits && left.length > 0)) {
          const turn = lane.left.shift()!;
          Object.assign(lane, { uses: 0, waits: true });
          lane.seat.request(turn, () => {
            const uses = { idle: 0, calm: 1, busy: Math.min(4, processors) }[
              turn.phases[0]?.demand ?? 'idle'
            ];
            Object.assign(lane, { uses, waits: false });
            checkUse();
          });
        }
      }
      expect(checkUse).toHaveBeenCalledTimes(runs.flat().length + runs.length);
    }),
    { seed: Number(process.env.PROPERTY_SEED ?? 1) },
  );
});
