import { expect, test } from 'vitest';
import type { Silence } from '../../../../src/jobs/watch/events.ts';
import { trackBlindSpots } from '../../../../src/jobs/watch/observers/blind-spots.ts';
import { type Probed, trackStalls } from '../../../../src/jobs/watch/observers/stalls.ts';
import { createContext, partition, silence, snapshot } from '../evidence/context.ts';

const refusing = new Map([[1, { ...silence(10, 1).get(1)!, refusal: 'has an unknown CA' }]]);

const probe = (second: number, stalled: number[], leaderEpoch = 0): Probed[] =>
  [1, 2, 3].map((leader) => ({
    partition: partition(`test-${leader}`, { leader, leaderEpoch }),
    acknowledgedNs: (stalled.includes(leader) ? 10 : second) * 1e9,
    isStalled: stalled.includes(leader),
    looksWritable: true,
  }));

/** From second 11 to 30, some brokers are silent, and writes to the `stalled` leaders wait. */
function follow(silent: Map<number, Silence>, stalled: number[], { laterEpoch = 0, endsAt = 40 } = {}) {
  const { context, time, events } = createContext();
  const spots = trackBlindSpots(context);
  for (time.second = 11; time.second < endsAt; time.second++) {
    if (time.second <= 30) spots.add(snapshot(10, []), silent, probe(time.second, stalled));
    else spots.add(snapshot(time.second, []), new Map(), probe(time.second, [], laterEpoch));
  }
  spots.conclude();
  return events;
}

test.each([
  ['broker-1 has an unknown CA', refusing, [1]],
  ['broker-1 kept replicating, but did not respond to this machine', silence(10, 1), [1]],
  ['no broker responded to this machine, but Kafka elected no new leader', silence(10, 1, 2, 3), [1, 2, 3]],
])('the watch is blind if %s', (reason, silent, stalled) => {
  expect(follow(silent, stalled)).toEqual([{ kind: 'blind-spot', reason, fromNs: 11e9, toNs: 30e9 }]);
});

test('a frozen broker, a restart of all brokers and a cluster that stays down are real outages', () => {
  expect(follow(silence(10, 1), [1, 2, 3])).toEqual([]);
  expect(follow(silence(10, 1, 2, 3), [1, 2, 3], { laterEpoch: 1 })).toEqual([]);
  expect(follow(silence(10, 1, 2, 3), [1, 2, 3], { endsAt: 25 })).toEqual([]);
});

test("a broker that refuses the watch causes no outage of the user's topics", () => {
  const findStalls = trackStalls();
  expect(findStalls(refusing, probe(30, [1]), 30e9).findStart(partition('orders-0'))).toBeUndefined();
  expect(findStalls(new Map(), probe(31, [1]), 31e9).findStart(partition('orders-0'))).toBe(30e9);
});
