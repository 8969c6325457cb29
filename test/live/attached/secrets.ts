import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createAuthority, type KeyAlgorithm } from '../../../src/drivers/docker/security/certificates.ts';
import { formatProperties, javaSecurity } from '../../../src/kafka/access/client-files.ts';

export const password = 'correct-horse-battery';
export const server = 'localhost:29092';

/** The files of the brokers, of an administrator, and of a guest without any permission. */
export async function writeSecrets(folder: string, algorithm?: KeyAlgorithm): Promise<string> {
  // The brokers run as another user.
  chmodSync(folder, 0o755);
  const authority = await createAuthority('kafka-chaos', algorithm);
  const broker = await authority.issue('kafka', ['localhost', 'kafka1', 'kafka2', 'kafka3']);
  const write = (name: string, content: string) => writeFileSync(join(folder, name), content);
  write('ca.pem', authority.certificate);
  write('broker.pem', `${broker.key}\n${broker.certificate}`);
  const users = `user_kafka="${password}" user_chaos="${password}" user_guest="${password}"`;
  const module = 'org.apache.kafka.common.security.plain.PlainLoginModule';
  const scram = 'org.apache.kafka.common.security.scram.ScramLoginModule';
  write(
    'login.conf',
    `KafkaServer { ${module} required username="kafka" password="${password}" ${users}; ${scram} required; };`,
  );
  const access = {
    bootstrapServers: [server],
    tls: { ca: authority.certificate, checksHostName: true },
    login: { mechanism: 'PLAIN' as const, username: 'chaos', password },
  };
  write('client.properties', formatProperties(javaSecurity(access)));
  write(
    'guest.properties',
    formatProperties(javaSecurity({ ...access, login: { ...access.login, username: 'guest' } })),
  );
  return join(folder, 'client.properties');
}
