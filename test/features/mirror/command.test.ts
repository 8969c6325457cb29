import { expect, test } from 'vitest';
import { execute } from '../../entry/commands/execute.ts';

test.each([
  ['run kill-leader --mirror-version 3.4.1', '--mirror-version needs an experiment with a standby cluster'],
  [
    'run kill-leader --set mirror:offset.lag.max=0',
    '--set mirror:… needs an experiment with a standby cluster',
  ],
  ['run region-lost --mirror-version 2.8.1', 'must be a Kafka version from 3.0.0 on'],
  ['run region-lost --set mirror:primary.bootstrap.servers=kafka.invalid', 'manages addresses and logins'],
  [
    'sweep planned-move --set mirror:emit.checkpoint.interval.seconds=5,30',
    'did you mean emit.checkpoints.interval.seconds?',
  ],
])('%s is refused', async (line, message) => {
  const { status, stderr } = await execute([...line.split(' '), '--dry-run']);
  expect(stderr).toContain(message);
  expect(status).toBe(64);
});

test('the groups take auto.offset.reset without a client library, and one mode is enough', async () => {
  const { stdout } = await execute([
    'run',
    'region-lost',
    '--set',
    'consumer:auto.offset.reset=earliest',
    '--dry-run',
  ]);
  expect(stdout).toContain('start MirrorMaker');
  expect(stdout).toContain('1 run,');
});
