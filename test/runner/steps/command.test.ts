import { expect, test } from 'vitest';
import { stageOf } from '../stage.ts';

const take = async (run: string, atMostMs = 20_000) => {
  const { step, events } = stageOf('kraft');
  return { succeeded: await step({ do: 'command', run, atMostMs }), last: events.at(-1) };
};

test('a command gets the brokers, and counts as an action', async () => {
  const run = 'printenv KAFKA_BOOTSTRAP_SERVERS';
  const { succeeded, last } = await take(run);
  expect(succeeded).toBe(true);
  expect(last).toMatchObject({ kind: 'action', what: 'command', detail: run });
});

test.each([
  ['echo "Error: no such topic" >&2; exit 3', 'exited with status 3: Error: no such topic'],
  ['kill -9 $$', 'was killed by SIGKILL: it printed nothing'],
])('a command that fails is a trouble of the run: %s', async (run, reason) => {
  const { succeeded, last } = await take(run);
  expect(succeeded).toBe(false);
  expect(last).toMatchObject({ kind: 'trouble', what: `command: "${run}" ${reason}` });
});

test('a command that never ends is killed with everything that it has started', async () => {
  const { succeeded, last } = await take('sleep 1234.5 & sleep 1234.5', 300);
  expect(succeeded).toBe(false);
  expect(last).toMatchObject({
    what: 'command: "sleep 1234.5 & sleep 1234.5" was still running after 0.3 s',
  });
});
