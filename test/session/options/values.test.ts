import { expect, test } from 'vitest';
import { UsageError } from '../../../src/base/errors.ts';
import {
  count,
  decimal,
  duration,
  listOfModes,
  partitions,
  seed,
} from '../../../src/session/options/values.ts';

test.each([
  [count, '3', 3],
  [decimal, '0.5', 0.5],
  [seed, '0', 0],
  [duration, '1.5s', 1_500],
  [duration, '2m', 120_000],
  [duration, '20 s', 20_000],
  [duration, '5ms', 5],
  [duration, '2min', 120_000],
  [duration, '1m30s', 90_000],
  [duration, '1 hour 20 minutes', 4_800_000],
  [listOfModes, 'zk,KRaft', ['zk', 'kraft']],
] as const)('%o reads %s', (read, text, value) => {
  expect(read(text, '--x')).toEqual(value);
});

test.each([
  [count, '0', '--x 0 is not a whole number from 1 to 99'],
  [partitions, '2001', '--x 2001 is not a whole number from 1 to 2000'],
  [decimal, '-1', '--x -1 is not a number such as 10 or 0.5'],
  [decimal, '1s', '--x 1s is not a number such as 10 or 0.5'],
  [seed, '1.5', '--x 1.5 is not a whole number'],
  [duration, '-1s', '--x -1s is not a duration such as 10s, 500ms or 2m'],
  [duration, '10', '--x 10 is not a duration such as 10s, 500ms or 2m'],
  [duration, '1m30', '--x 1m30 is not a duration such as 10s, 500ms or 2m'],
  [duration, '1s1s', '--x 1s1s is not a duration such as 10s, 500ms or 2m'],
  [duration, '', '--x  is not a duration such as 10s, 500ms or 2m'],
  [seed, '', '--x  is not a whole number'],
  [listOfModes, 'raft', '--x raft is unknown; choose one of zk, kraft, kraft-combined, zk-to-kraft'],
  [listOfModes, 'zk,', '--x has an empty value; do not put a space after a comma'],
] as const)('%o refuses "%s"', (read, text, message) => {
  expect(() => read(text, '--x')).toThrow(new UsageError(message));
});
