import { expect, test } from 'vitest';
import { trackWithdrawals } from '../../../../src/jobs/watch/evidence/permissions.ts';

test('measures how long an ALLOW was missing or a DENY existed, and ignores new permissions', () => {
  const [write, read, deny, oldDeny] = ['a ALLOW WRITE', 'a ALLOW READ', 'a DENY READ', 'b DENY READ'];
  const withdrawals = trackWithdrawals([write, oldDeny]);
  withdrawals.add([read], 1_000);
  withdrawals.add([read, deny], 10_000);
  withdrawals.add([write, oldDeny], 13_000);
  expect(Object.fromEntries(withdrawals.longestMs)).toEqual({ [write]: 12_000, [deny]: 3_000 });
});
