import { expect, test } from 'vitest';
import {
  acl,
  aclsOfApplications,
  createAcls,
  deleteAcls,
  isAclKnown,
  toAclRule,
} from '../../../src/kafka/requests/acls.ts';
import { formatAcl } from '../../../src/model/cluster/description.ts';
import { apiKeys, clusterOf, emptyCluster } from './fake-cluster.ts';

/** What Kafka 4.4.0 checks for each request of its own clients. */
test.each([
  ['VerifiableProducer', 'WRITE on TOPIC'],
  ['VerifiableConsumer', 'READ on GROUP'],
  // It sets share.auto.offset.reset, and ends with GROUP_AUTHORIZATION_FAILED if it may not.
  ['VerifiableShareConsumer', 'ALTER_CONFIGS on GROUP'],
  ['TransactionalMessageCopier', 'WRITE on TRANSACTIONAL_ID'],
])('%s may do what it does: %s', (_, right) => {
  expect(aclsOfApplications('application').map(toAclRule).map(formatAcl)).toContain(
    `User:application from host * ALLOW ${right} * (LITERAL)`,
  );
});

test('without an authorizer, there is nothing to create and nothing to delete', async () => {
  const { admin } = clusterOf({ ...emptyCluster(), acls: null });
  expect(await createAcls(admin, [])).toBe(false);
  expect(await deleteAcls(admin, [])).toBe(false);
});

test('an ACL is known when every broker has it', async () => {
  let late: number | undefined = 3;
  const { admin } = clusterOf(emptyCluster(), {
    intercept: (apiKey, broker) =>
      apiKey === apiKeys.describeAcls && broker === late ? { resources: [] } : undefined,
  });
  const rule = acl('a', ['DENY', 'READ'], ['TOPIC', 'orders']);
  expect(await isAclKnown(admin, rule)).toBe(false);
  await createAcls(admin, [rule]);
  expect(await isAclKnown(admin, rule)).toBe(false);
  late = undefined;
  expect(await isAclKnown(admin, rule)).toBe(true);
});
