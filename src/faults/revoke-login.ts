/**
 * Changes the password of the running clients. Kafka asks for it only when they connect, so open connections
 * live on.
 */
import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import { tryLogin } from '../kafka/requests/scram.ts';
import { accessThrough } from '../model/cluster/access.ts';
import { applyDamage } from './damage.ts';
import { defineFault } from './fault.ts';

const refused = 'SASL_AUTHENTICATION_FAILED';

export const revokeLogin = defineFault({
  kind: 'revoke-login',
  summary: "changes the clients' SCRAM password on the brokers; healed by restoring the old password",
  leavesTraces: true,
  target: 'cluster',
  needs: ['logins'],
  parameters: z.strictObject({}),
  async inject({ cluster: { clientAccess, logins }, signal }) {
    const login = clientAccess.login!;
    /** What each broker says to a new connection with the old password. */
    const ask = () =>
      Promise.all(
        clientAccess.bootstrapServers.map((server) => tryLogin(accessThrough(clientAccess, server))),
      );
    return applyDamage(signal, {
      effect: `nobody can log in as ${login.username} with the old password`,
      apply: () => logins.setPassword({ ...login, password: randomUUID() }),
      async proveEffect() {
        const answers = await ask();
        const count = answers.filter((answer) => answer === refused).length;
        return count > 0 && !answers.includes('OK')
          ? { user: login.username, answer: refused, 'brokers that refuse': count }
          : undefined;
      },
      undo: () => logins.setPassword(login),
      async proveHealed() {
        const answers = await ask();
        return answers.includes('OK') && !answers.includes(refused) ? { answer: 'OK' } : undefined;
      },
    });
  },
});
