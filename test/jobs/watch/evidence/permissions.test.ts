import { expect, test } from 'vitest';
import type { WithdrawnAcl } from '../../../../src/jobs/watch/events.ts';
import { trackWithdrawals } from '../../../../src/jobs/watch/evidence/permissions.ts';
import { listWithdrawn } from '../../../../src/jobs/watch/observers/permissions.ts';
import { formatAcl } from '../../../../src/model/cluster/description.ts';
import { trackChanges } from '../../../../src/model/history/changes.ts';
import { toAcl, writeAcl } from '../../../kafka/requests/written-inventory.ts';
import { createContext } from './context.ts';

const rule = (user: string, right: string) => toAcl(writeAcl(user, right));

test('measures how long an ALLOW was missing or a DENY existed, and ignores new permissions', () => {
  const [write, read, deny, oldDeny] = [
    rule('a', 'ALLOW WRITE'),
    rule('a', 'ALLOW READ'),
    rule('a', 'DENY READ'),
    rule('b', 'DENY READ'),
  ];
  const { context, time, said } = createContext();
  const withdrawals = trackWithdrawals(context);
  const findChanges = trackChanges<WithdrawnAcl>();
  for (const [second, acls] of [
    [1, [read]],
    [10, [read, deny]],
    [13, [write, oldDeny]],
  ] as const) {
    time.second = second;
    withdrawals.add(findChanges(listWithdrawn([write, oldDeny], acls)), 1_000);
  }
  withdrawals.conclude(10_000);
  expect(said()).toEqual([
    `broken: ACL ${formatAcl(write)} was missing for 12.0 s during the change`,
    `noted: ACL ${formatAcl(deny)} was in force for 3.0 s during the change`,
  ]);
});
