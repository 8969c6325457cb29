import { expect, test } from 'vitest';
import { createPidFile } from '../../processes.ts';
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
  const pid = createPidFile();
  const run = `sleep 60 & echo $! > ${pid.path}; wait`;
  const { succeeded, last } = await take(run, 1_000);
  expect(succeeded).toBe(false);
  expect(last).toMatchObject({ what: `command: "${run}" was still running after 1 s` });
  await pid.waitForEnd();
});

test('a command is finished when it exits, and its process in the background keeps running', async () => {
  const pid = createPidFile();
  const { succeeded } = await take(`sleep 60 & echo $! > ${pid.path}`, 4_000);
  expect([succeeded, pid.isRunning()]).toEqual([true, true]);
});
