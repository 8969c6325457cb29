import { pbkdf2Sync, randomBytes } from 'node:crypto';
import type { Access, Login } from '../../model/cluster/access.ts';
import { type Admin, openAdmin } from './admin.ts';
import { sendRequest } from './apis.ts';
import { platformaticError } from './client-errors.ts';
import { platformatic } from './libraries.ts';
import { sendWithRetries } from './request.ts';

/** The least that Kafka accepts. */
const iterations = 4_096;

/** `SaltedPassword` of RFC 5802, with a new salt. */
export function saltPassword({ mechanism, password }: Login) {
  const salt = randomBytes(16);
  const [hash, bytes] = mechanism === 'SCRAM-SHA-256' ? (['sha256', 32] as const) : (['sha512', 64] as const);
  return { hash, salt, iterations, saltedPassword: pbkdf2Sync(password, salt, iterations, bytes, hash) };
}

/** Creates the user, or changes the password. Kafka gets the salted password only. */
export async function setScramPassword(admin: Admin, login: Login): Promise<void> {
  const { hash, ...salted } = saltPassword(login);
  const mechanism =
    hash === 'sha256'
      ? platformatic.ScramMechanisms.SCRAM_SHA_256
      : platformatic.ScramMechanisms.SCRAM_SHA_512;
  const user = { name: login.username, mechanism, ...salted };
  await sendWithRetries(
    admin.connections,
    'controller',
    `the SCRAM credentials of ${user.name} cannot be changed`,
    (connection) => sendRequest(connection, 'AlterUserScramCredentials', [], [user]),
  );
}

/** @returns what a broker says to a new connection: `OK`, or the name of the error */
export async function tryLogin(access: Access): Promise<string> {
  await using admin = openAdmin(access, 'kafka-chaos-login');
  try {
    await admin.clusterId();
    return 'OK';
  } catch (error) {
    return platformaticError(error as Error).name;
  }
}
