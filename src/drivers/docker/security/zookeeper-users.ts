/**
 * Creates SCRAM users in ZooKeeper before the first broker starts, because brokers log in to each other with
 * one of them. Kafka's own tool would need a JVM for each user. This sends the few requests of ZooKeeper's
 * protocol that it sends.
 */

import { createHash, createHmac } from 'node:crypto';
import { sum } from 'd3-array';
import type Docker from 'dockerode';
import { EnvironmentError } from '../../../base/errors.ts';
import { waitUntil } from '../../../base/promises.ts';
import { saltPassword } from '../../../kafka/requests/scram.ts';
import type { Login } from '../../../model/cluster/access.ts';
import { pingFrom } from '../host-program.ts';

const createRequest = 1;
const allPermissions = 31;
const replyHeaderBytes = 16;
const electedWithinMs = 60_000;

/**
 * @param host a container in the network of a ZooKeeper server
 * @param address of that server
 * @throws EnvironmentError if the ensemble has no leader after a minute, or refuses a user
 */
export async function createZooKeeperUsers(
  host: Docker.Container,
  address: string,
  users: readonly Login[],
  signal: AbortSignal,
): Promise<void> {
  const paths = ['/config', '/config/users'].map((path) => ({ path, data: '', owner: 'world:anyone' }));
  const nodes = [
    ...paths,
    ...users.map((user) => ({
      path: `/config/users/${user.username}`,
      data: JSON.stringify({ version: 1, config: { [user.mechanism]: formatCredential(user) } }),
      owner: 'sasl:kafka',
    })),
  ];
  const request = Buffer.concat([openSession, ...nodes.map(createNode)]);
  const expectedBytes =
    frame(sessionAnswer).length + sum(nodes, ({ path }) => 4 + replyHeaderBytes + 4 + path.length);
  let bytes = 0;
  // A server without a leader closes the connection.
  const isAnswered = async () => {
    const [answer] = await pingFrom(host, [{ address, request }], { timeoutMs: 5_000, idleMs: 300 });
    bytes = answer!.bytes;
    return bytes > 0;
  };
  await waitUntil(isAnswered, { atMostMs: electedWithinMs, signal });
  if (bytes !== expectedBytes) {
    throw new EnvironmentError(
      bytes === 0
        ? 'ZooKeeper has no leader'
        : 'ZooKeeper refused to store the SCRAM credentials of the Kafka users',
    );
  }
}

/** RFC 5802, in the format of Kafka's ScramCredentialUtils. */
function formatCredential(login: Login): string {
  const { hash, salt, iterations, saltedPassword } = saltPassword(login);
  const keyFor = (text: string) => createHmac(hash, saltedPassword).update(text).digest();
  const storedKey = createHash(hash).update(keyFor('Client Key')).digest('base64');
  const serverKey = keyFor('Server Key').toString('base64');
  return `salt=${salt.toString('base64')},stored_key=${storedKey},server_key=${serverKey},iterations=${iterations}`;
}

/** Everything in the protocol begins with its length. */
function frame(content: Buffer | string): Buffer {
  const bytes = Buffer.from(content);
  return Buffer.concat([int(bytes.length), bytes]);
}

function int(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

/** Version, last transaction, timeout of the session in ms, session, password, "read only". */
const openSession = frame(
  Buffer.concat([
    int(0),
    Buffer.alloc(8),
    int(10_000),
    Buffer.alloc(8),
    frame(Buffer.alloc(16)),
    Buffer.alloc(1),
  ]),
);
/** Version, timeout, session, password, "read only". */
const sessionAnswer = Buffer.alloc(4 + 4 + 8 + (4 + 16) + 1);

function createNode(
  { path, data, owner }: { path: string; data: string; owner: string },
  index: number,
): Buffer {
  const [scheme, id] = owner.split(':');
  const permission = [int(1), int(allPermissions), frame(scheme!), frame(id!)];
  const flags = int(0);
  return frame(
    Buffer.concat([int(index + 1), int(createRequest), frame(path), frame(data), ...permission, flags]),
  );
}
