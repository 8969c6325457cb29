/**
 * Takes a permission from the running clients. Unlike a changed password, this affects open connections at
 * once.
 */
import { z } from 'zod';
import { UsageError } from '../base/errors.ts';
import { createAcls, isAclKnown, listAllowed } from '../kafka/requests/acls.ts';
import { denial } from '../kafka/requests/repair.ts';
import { accessThrough } from '../model/cluster/access.ts';
import { applyDamage } from './damage.ts';
import { defineFault, NoEffectError } from './fault.ts';
import { storedChange } from './stored-change.ts';

export const revokeAccess = defineFault({
  kind: 'revoke-access',
  summary:
    'denies the clients access to the test topic and to the topics of your service; healed by removing the deny ACL',
  leavesTraces: true,
  target: 'cluster',
  needs: ['acls', 'watchdog'],
  parameters: z.strictObject({
    operation: z
      .enum(['READ', 'WRITE', 'ALL'])
      .default('ALL')
      .describe('the ACL operation to deny: READ, WRITE or ALL'),
  }),
  explainHarm: (_, hasService) =>
    hasService ? 'it denies your topics to every client that has the same login' : undefined,
  async inject({ cluster, admin, topic, userService, signal }, _, { operation }) {
    const { clientAccess, acls } = cluster;
    const { user } = acls;
    const ofService = (await userService?.listPermissions(operation)) ?? [];
    // Brokers apply ACLs in order, so the test topic comes last, and shows that they have all of them.
    const repairs = [...ofService, { operation, topic }].map(
      (each) => ({ do: 'allow', user, ...each }) as const,
    );
    const rules = repairs.map(denial);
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
      effect: `${user} is denied the operation ${operation} on ${repairs.map((each) => each.topic).join(', ')}`,
      ...storedChange({ cluster, admin }, repairs, async () => {
        if (!(await createAcls(admin, rules)))
          throw refuse('no authorizer is configured, so ACLs have no effect');
      }),
      async proveEffect() {
        // Brokers do not tell the value of super.users.
        const isKnown = await isAclKnown(admin, rules.at(-1)!);
        const { answering, allowing } = await ask();
        if (isKnown && answering > 0 && allowing === answering) {
          throw refuse(
            `${user} is a super user, so ACLs do not apply to it; use a login that gets its permissions from ACLs`,
          );
        }
        if (answering === 0 || allowing > 0) return undefined;
        if ((await userService?.hasFallenSilent?.()) === false)
          throw new NoEffectError(
            `it did not reach the service, which still produces output; the service must log in as ${user}`,
          );
        return {
          user,
          operation,
          'brokers that refuse': answering,
          'topics of the application': ofService.map((each) => each.topic).join(', ') || undefined,
        };
      },
      async proveHealed() {
        const { answering, allowing } = await ask();
        return answering > 0 && allowing === answering ? { 'brokers that allow it': allowing } : undefined;
      },
    });
  },
});
