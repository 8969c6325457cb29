/** Finds out why a client cannot talk to an address, because Kafka itself often only closes the connection. */
import { connect } from 'node:net';
import { EnvironmentError, UsageError } from '../base/errors.ts';
import { type Access, getProtocol, hasLogin, splitAddress } from '../cluster/access.ts';
import { pingRequest, withTls } from '../cluster/ping.ts';
import { openAdmin } from '../kafka/admin.ts';
import { explainRefusal } from '../kafka/explain-refusal.ts';

/** A cluster is like this for a while when it starts. */
export class NotReadyError extends EnvironmentError {
  /** What Kafka itself misses, such as "broker 3". */
  missing: string | undefined;
  constructor(message: string, { missing, ...options }: ErrorOptions & { missing?: string } = {}) {
    super(message, options);
    this.missing = missing;
  }
}

/** The port accepted a connection and closed it. Docker does that until the broker behind a published port listens. */
export class ClosedPortError extends NotReadyError {}

/** Any broker answers it, before any login. */
export const pingOf = ({ tls }: Pick<Access, 'tls'>) =>
  tls === undefined ? pingRequest('client') : withTls(pingRequest('client'));

const connectWithinMs = 3_000;
const chooseConfig = (access: Access) =>
  getProtocol(access) === 'PLAINTEXT'
    ? 'use --client-config to specify the client.properties file of one of your clients'
    : `the client configuration has security.protocol=${getProtocol(access)}`;

/**
 * @throws EnvironmentError if no broker answers
 * @throws UsageError if the broker does not let kafka-chaos in, with the reason in one sentence
 */
export async function requireReachable(access: Access): Promise<void> {
  const [address = ''] = access.bootstrapServers;
  if (!/^\S+:\d+$/.test(address))
    throw new UsageError(`"${address}" is not a valid address; use host:port, such as localhost:9092`);
  const answer = await ask(splitAddress(address), pingOf(access), (reason) => {
    if (access.tls === undefined || reason !== closed)
      return `cannot reach a broker at ${address}: ${reason}`;
    return `${address} does not use TLS, but the client configuration has security.protocol=${getProtocol(access)}`;
  });
  // A record of TLS begins with its type (0x15 is an alert), and the major version 3.
  const isTls = (answer[0] === 0x15 || answer[0] === 0x16) && answer[1] === 0x03;
  if (isTls && access.tls === undefined)
    throw new UsageError(`${address} requires TLS; ${chooseConfig(access)}`);
  const isKafka = isTls || (answer.length >= 8 && answer.readInt32BE(4) === 1);
  if (!isKafka)
    throw new UsageError(`${address} is not a Kafka broker: it responds with a different protocol`);
  await using admin = openAdmin(access, 'kafka-chaos-attach');
  try {
    await admin.clusterId();
  } catch (cause) {
    const reason = explainRefusal(cause as Error, access);
    if (reason !== undefined) throw new UsageError(`${address} ${reason}`, { cause });
    // A broker closes the connection of a client that requests anything before it has logged in.
    if (!hasLogin(access)) {
      const orCertificate = access.tls !== undefined && access.tls.certificate === undefined;
      const wanted = `a login (SASL)${orCertificate ? ' or a client certificate' : ''}`;
      throw new UsageError(`${address} requires ${wanted}; ${chooseConfig(access)}`, { cause });
    }
    throw cause;
  }
}

const closed =
  'the connection was closed immediately: either the broker has not started yet, or the port requires TLS';

/** @param describe makes the message of an error out of its reason */
async function ask(
  address: { host: string; port: number },
  request: Buffer,
  describe: (reason: string) => string,
): Promise<Buffer> {
  return await new Promise<Buffer>((resolve, reject) => {
    const socket = connect({ ...address, timeout: connectWithinMs }, () => socket.write(request));
    const fail = (reason: string, isPassing = false) => {
      socket.destroy();
      const Failure = reason === closed ? ClosedPortError : isPassing ? NotReadyError : EnvironmentError;
      reject(new Failure(describe(reason)));
    };
    socket.once('data', (data) => {
      socket.destroy();
      resolve(data);
    });
    socket.once('timeout', () => fail(`no response within ${connectWithinMs / 1_000} s`));
    socket.once('error', (error: NodeJS.ErrnoException) =>
      fail(describeNetworkError(error), ['ECONNREFUSED', 'ECONNRESET'].includes(error.code ?? '')),
    );
    socket.once('close', () => fail(closed, true));
  });
}

function describeNetworkError({ code, message }: NodeJS.ErrnoException): string {
  if (code === 'ECONNREFUSED') return 'the connection was refused';
  if (code === 'ECONNRESET') return closed;
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return 'the host name could not be resolved';
  return message || String(code);
}
