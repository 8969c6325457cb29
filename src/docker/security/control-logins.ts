import type { Logins } from '../../cluster/abilities.ts';
import type { Access } from '../../cluster/access.ts';
import { openAdmin } from '../../kafka/admin.ts';
import { setScramPassword } from '../../kafka/scram.ts';

export function controlLogins(access: Access): Logins {
  return {
    async setPassword(login) {
      await using admin = openAdmin(access, 'kafka-chaos');
      await setScramPassword(admin, login);
    },
  };
}
