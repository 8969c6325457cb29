import { expect, test } from 'vitest';
import { describeElections, trackElections } from '../../../../src/jobs/watch/evidence/elections.ts';
import { partition, snapshot } from './context.ts';

// Each case has the ISR at each poll, with the leader first. With eligible leader replicas, it can be empty
// (-).
test.each([
  ['a controlled shutdown', '123 23', 2, []],
  ['a preferred election right after the replica has joined', '23 123', 2, []],
  ['the return of the last replica', '12 1 - 1', 1, []],
  ['an unclean election behind an empty ISR', '12 1 - 2', 1, ['unknown']],
  ['the election of a replica that may be eligible', '12 1 - 2', 2, ['not-checked']],
  ['two stops between two polls', '12 - 2', 1, ['not-checked']],
  ['a leader that was not seen in the ISR', '1 2', 1, ['not-checked']],
])('%s', (_, polls, minIsr, states) => {
  const elections = trackElections();
  for (const [second, poll] of polls.split(' ').entries()) {
    const isr = [...poll.replace('-', '')].map(Number);
    elections.add(snapshot(second, [partition('payments-0', { isr })]), new Map(), () => minIsr);
  }
  expect(describeElections([...elections.doubtful]).map(({ state }) => state)).toEqual(states);
});
