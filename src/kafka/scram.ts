/** SCRAM users: who can log in. */
import { pbkdf2Sync, randomBytes } from 'node:crypto';
import { alterUserScramCredentialsV0, ScramMechanisms } from '@platformatic/kafka';
import type { Access, Login } from '../cluster/access.ts';
import { type Admin, openAdmin } from './admin.ts';
import { platformaticError } from './client-errors.ts';
import { sendWithRetries } from './request.ts';

/** The least that Kafka accepts. */
const iterations = 4_096;

/** Creates the user, or changes the password. Kafka gets the salted password only. */
export async function setScramPassword(
  admin: Admin,
  { mechanism, username: name, password }: Login,
): Promise<void> {
  const salt = randomBytes(16);
  const [hash, bytes] = mechanism === 'SCRAM-SHA-256' ? (['sha256', 32] as const) : (['sha512', 64] as const);
  const saltedPassword = pbkdf2Sync(password, salt, iterations, bytes, hash);
  const user = {
    name,
    mechanism: mechanism === 'SCRAM-SHA-256' ? ScramMechanisms.SCRAM_SHA_256 : ScramMechanisms.SCRAM_SHA_512,
    iterations,
    salt,
    saltedPassword,
  };
  await sendWithRetries(
    admin.connections,
    'controller',
    `the login of ${name} cannot be changed`,
    (connection) => alterUserScramCredentialsV0.api.async(connection, [], [user]),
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
