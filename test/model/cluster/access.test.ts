import { expect, test } from 'vitest';
import { splitAddress } from '../../../src/model/cluster/access.ts';

test.each([
  ['localhost:9092', 'localhost'],
  ['[::1]:9092', '::1'],
  ['::1:9092', '::1'],
])('the host of %s is %s', (address, host) => {
  expect(splitAddress(address)).toEqual({ host, port: 9092 });
});
