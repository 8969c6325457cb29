/**
 * Connects to an address as a client does. If that fails, pings find out why, because Kafka itself often only
 * closes the connection.
 */
import { isIP } from 'node:net';
import pRetry from 'p-retry';
import { EnvironmentError, UsageError } from '../../base/errors.ts';
import { openAdmin } from '../../kafka/requests/admin.ts';
import { platformaticError } from '../../kafka/requests/client-errors.ts';
import { explainRefusal } from '../../kafka/requests/explain-refusal.ts';
import { type Access, getProtocol, hasLogin, splitAddress } from '../../model/cluster/access.ts';
import { type PingResult, pingRequest, withTls } from '../../model/cluster/ping.ts';
import { ask } from './ask.ts';

/** A cluster is like this for a while when it starts. */
export class NotReadyError extends EnvironmentError {
  /** What Kafka itself misses, such as "broker 3". */
  missing: string | undefined;
  constructor(message: string, { missing, ...options }: ErrorOptions & { missing?: string } = {}) {
    super(message, options);
    this.missing = missing;
  }
}

/**
 * The port accepted a connection and closed it. Docker does that until the broker behind a published port
 * listens.
 */
export class ClosedPortError extends NotReadyError {}

/** Longer than a router tries to reach a broker that is down. */
const answersWithinMs = 5_000;
/**
 * A load balancer may send a connection to a broker that is down, and the next connection to another broker.
 */
const retries = { retries: 2, minTimeout: 100 };

/** Any broker answers this ping, before any login. */
export const pingBroker = (address: string, { tls }: Pick<Access, 'tls'>, timeoutMs = answersWithinMs) =>
  ask(address, pingRequest('client'), { timeoutMs, idleMs: 20 }, tls);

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
  await using admin = openAdmin(access, 'kafka-chaos-attach');
  try {
    await pRetry(admin.clusterId, { ...retries, shouldRetry: ({ error }) => wasClosed(error) });
  } catch (error) {
    throw await explainFailure(error as Error, address, access);
  }
}

const wasClosed = (error: Error) =>
  ['CONNECTION_CLOSED', 'ECONNRESET', 'EPIPE'].includes(platformaticError(error).name);

async function explainFailure(cause: Error, address: string, access: Access): Promise<Error> {
  if (cause instanceof UsageError || cause instanceof EnvironmentError) return cause;
  const misuse = (reason: string) => new UsageError(`${address} ${reason}`, { cause });
  const unreachable = (
    reason: string,
    Failure: typeof NotReadyError | typeof EnvironmentError = EnvironmentError,
  ) => new Failure(`cannot reach a broker at ${address}: ${reason}`, { cause });

  const refusal = explainRefusal(cause, access);
  if (refusal !== undefined) return misuse(refusal);
  const { name } = platformaticError(cause);
  if (name === 'ECONNREFUSED') return unreachable('the connection was refused', NotReadyError);
  if (name === 'ENOTFOUND' || name === 'EAI_AGAIN') return unreachable('the host name could not be resolved');

  const { host } = splitAddress(address);
  const [plain, hello, asClient] = await Promise.all([
    pingBroker(address, {}),
    ask(address, withTls(pingRequest('client'), host), { timeoutMs: answersWithinMs, idleMs: 20 }),
    access.tls && pingBroker(address, access),
  ]);
  const ping = asClient ?? plain;
  if (isKafka(ping)) {
    // A broker closes the connection of a client that requests anything before it has logged in.
    if (hasLogin(access) || !wasClosed(cause)) return cause;
    return misuse(`requires a login (SASL); ${chooseConfig(access)}`);
  }
  if (access.tls === undefined && (isTls(hello) || isTls(plain)))
    return misuse(`requires TLS; ${chooseConfig(access)}`);
  if (access.tls !== undefined && isKafka(plain))
    return misuse(
      `does not use TLS, but the client configuration has security.protocol=${getProtocol(access)}`,
    );
  if (ping.bytes > 0 || (hello.bytes > 0 && !isTls(hello)))
    return misuse('is not a Kafka broker: it responds with a different protocol');
  if (ping.answer === 'unreachable' && name !== 'CLIENT_TIMEOUT') return unreachable(name);
  if (ping.answer === 'silent' || ping.answer === 'unreachable')
    return unreachable(`no response within ${answersWithinMs / 1_000} s`);
  return unreachable(explainClosing(host, access, isTls(hello)), ClosedPortError);
}

/** A response begins with its small size, and the correlation id of the ping. */
const isKafka = ({ text }: PingResult) => text.startsWith('\0\0') && text.slice(0, 8).includes('\0\0\0\x01');
/** A record of TLS begins with its type, which is alert or handshake, and the major version 3. */
const isTls = ({ text }: PingResult) => text.startsWith('\x15\x03') || text.startsWith('\x16\x03');

function explainClosing(host: string, { tls }: Access, answersHello: boolean): string {
  const notStarted = 'the connection was closed immediately: either the broker has not started yet';
  if (tls === undefined) return `${notStarted}, or the port requires TLS`;
  if (answersHello)
    return 'the port uses TLS, but closed the connection: either it requires a valid client certificate (ssl.keystore.location), or it is a load balancer whose brokers are down';
  return isIP(host) === 0
    ? `${notStarted}, or a router has no route for the server name ${host}`
    : `${notStarted}, or a router needs a server name (SNI); for a router, use a host name instead of the IP address`;
}
