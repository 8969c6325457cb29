/** Takes a permission from the running clients. Unlike a changed password, this affects open connections at once. */
import { z } from 'zod';
import { UsageError } from '../base/errors.ts';
import { accessThrough } from '../cluster/access.ts';
import { createAcls, isAclKnown, listAllowed } from '../kafka/acls.ts';
import { denial } from '../kafka/repair.ts';
import { applyDamage } from './damage.ts';
import { defineFault } from './fault.ts';
import { storedChange } from './stored-change.ts';

export const revokeAccess = defineFault({
  kind: 'revoke-access',
  summary: 'denies the clients access to the topic under test; healed by removing the deny ACL',
  leavesTraces: true,
  target: 'cluster',
  needs: ['acls'],
  parameters: z.strictObject({
    operation: z
      .enum(['READ', 'WRITE', 'ALL'])
      .default('ALL')
      .describe('the ACL operation to deny: READ, WRITE or ALL'),
  }),
  async inject({ cluster, admin, topic, signal }, _, { operation }) {
    const { clientAccess, acls } = cluster;
    const { user } = acls;
    const repair = { do: 'allow', user, operation, topic } as const;
    const rule = denial(repair);
    const refuse = (reason: string) => new UsageError(`not possible in this cluster: ${reason}`);
    const forbidden = operation === 'ALL' ? (['READ', 'WRITE'] as const) : ([operation] as const);
    /** How many brokers answer, and how many of them allow everything. */
    const ask = async () => {
      const answers = await Promise.allSettled(
        clientAccess.bootstrapServers.map((server) =>
          listAllowed(accessThrough(clientAccess, server), topic),
        ),
      );
      const allowed = answers.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
      return {
        answering: allowed.length,
        allowing: allowed.filter((each) => forbidden.some((operation) => each.includes(operation))).length,
      };
    };
    return applyDamage(signal, {
      effect: `${user} is denied the operation ${operation} on the topic`,
      ...storedChange({ cluster, admin }, [repair], async () => {
        if (!(await createAcls(admin, [rule])))
          throw refuse('no authorizer is configured, so ACLs have no effect');
      }),
      async proveEffect() {
        // Brokers do not tell the value of super.users.
        const isKnown = await isAclKnown(admin, rule);
        const { answering, allowing } = await ask();
        if (isKnown && answering > 0 && allowing === answering) {
          throw refuse(
            `${user} is a super user, so ACLs do not apply to it; use a login that gets its permissions from ACLs`,
          );
        }
        return answering > 0 && allowing === 0
          ? { user, operation, 'brokers that refuse': answering }
          : undefined;
      },
      async proveHealed() {
        const { answering, allowing } = await ask();
        return answering > 0 && allowing === answering ? { 'brokers that allow it': allowing } : undefined;
      },
    });
  },
});
