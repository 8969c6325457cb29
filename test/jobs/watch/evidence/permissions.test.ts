import { expect, test } from 'vitest';
import { trackWithdrawals } from '../../../../src/jobs/watch/evidence/permissions.ts';
import { toAcl, writeAcl } from '../../../kafka/requests/written-inventory.ts';

const rule = (user: string, right: string) => toAcl(writeAcl(user, right));

test('measures how long an ALLOW was missing or a DENY existed, and ignores new permissions', () => {
  const [write, read, deny, oldDeny] = [
    rule('a', 'ALLOW WRITE'),
    rule('a', 'ALLOW READ'),
    rule('a', 'DENY READ'),
    rule('b', 'DENY READ'),
  ];
  const withdrawals = trackWithdrawals([write, oldDeny]);
  withdrawals.add([read], 1_000);
  withdrawals.add([read, deny], 10_000);
  withdrawals.add([write, oldDeny], 13_000);
  expect([...withdrawals.longest.values()]).toEqual([
    { acl: write, ms: 12_000 },
    { acl: deny, ms: 3_000 },
  ]);
});
