/**
 * The connection of all requests that kafka-chaos sends itself. It opens and sends only when the budget
 * allows it.
 */
import type { Connection } from '@platformatic/kafka';
import { deferClass } from '../../../base/defer.ts';
import { type Access, getProtocol, splitAddress } from '../../../model/cluster/access.ts';
import { platformatic } from '../libraries.ts';
import { stopReauthenticationOnClose } from '../reauthentication.ts';
import { platformaticSecurity } from '../security.ts';
import { type BrokerBudget, type ConnectionRequest, getBudget } from './broker-budget.ts';

export interface ConnectionOptions extends Pick<ConnectionRequest, 'priority'> {
  access: Access;
  clientId: string;
  requestTimeoutMs: number;
}

const isSecured = (access: Access): boolean => getProtocol(access) !== 'PLAINTEXT';

/**
 * As in the Java client. Giving up on a slow handshake would waste the broker's work, and ask it to start
 * again.
 */
export const handshakeTimeoutMs = 10_000;
export const getConnectTimeoutMs = (access: Access): number =>
  isSecured(access) ? handshakeTimeoutMs : 1_000;

/**
 * Before Kafka 3.0, each group needs its own request. With only 5 at a time, thousands of groups take half a
 * minute.
 */
const maxInflights = 50;
/**
 * After a request has timed out, a secured connection still waits for the response, for this multiple of the
 * time that its handshake took. Otherwise, slow responses would cause handshakes, which would make the
 * responses even slower.
 */
const graceFactor = 20;
/** A watched broker gets this long even if handshakes are cheap, because it may limit new connections. */
const watchedGraceMs = 4_000;

const isLoggingIn = ({ status }: Connection): boolean =>
  status === platformatic.ConnectionStatuses.AUTHENTICATING ||
  status === platformatic.ConnectionStatuses.REAUTHENTICATING;

type Request = Parameters<Connection['send']>;

const createTimeoutError = () => new platformatic.TimeoutError('Request timed out');

export class BudgetedConnection extends deferClass<typeof Connection>(() => platformatic.Connection) {
  /** Why the connection broke. Its requests only learn that it was closed. */
  failure: Error | undefined;
  readonly #server: string;
  readonly #options: ConnectionOptions;
  readonly #budget: BrokerBudget;
  readonly #ended = new AbortController();
  readonly #queue: Request[] = [];
  #inFlight = 0;
  #isPaused = false;
  #graceMs = 0;

  constructor(server: string, options: ConnectionOptions) {
    const { access, clientId, requestTimeoutMs } = options;
    super(clientId, {
      connectTimeout: getConnectTimeoutMs(access),
      // This only limits logins. All other requests get their timeout in #sendNow.
      requestTimeout: requestTimeoutMs + 2 * handshakeTimeoutMs,
      maxInflights,
      ...platformaticSecurity(access),
    });
    this.#server = server;
    this.#options = options;
    this.#budget = getBudget(server);
    stopReauthenticationOnClose(this);
    this.on('error', (error) => {
      this.failure ??= error;
    });
  }

  /** Waits for its turn, connects, and logs in. */
  async open(): Promise<this> {
    const { access, priority } = this.#options;
    const { signal } = this.#ended;
    const permit = await this.#budget.waitForTurn({
      priority,
      timeoutMs: getConnectTimeoutMs(access),
      signal,
      abandon: () => this.giveUp(),
    });
    const beganMs = performance.now();
    const { host, port } = splitAddress(this.#server);
    try {
      signal.throwIfAborted();
      await this.connect(host, port);
    } catch (error) {
      this.socket?.destroy();
      permit.release();
      throw this.failure ?? error;
    }
    this.socket.once('close', permit.release);
    permit.completeHandshake();
    if (isSecured(access))
      this.#graceMs = Math.min(graceFactor * (performance.now() - beganMs), handshakeTimeoutMs);
    return this;
  }

  /** False while a response is outstanding, even if its request has timed out. */
  isIdle(): boolean {
    return this.#inFlight === 0;
  }

  /** Unlike `close`, it does not wait for a frozen broker, and also ends the wait for a turn. */
  destroy(): void {
    this.#ended.abort(new platformatic.NetworkError('Connection closed'));
    this.close(() => {});
    this.socket?.destroy();
  }

  /** Closes the connection, and lets its requests fail with a timeout. */
  giveUp(): void {
    this.failure ??= createTimeoutError();
    this.destroy();
  }

  override send<Response>(...request: Parameters<typeof Connection.prototype.send<Response>>): void {
    // These are the requests of a login, or the library holds them back and sends them here again afterwards.
    if (isLoggingIn(this)) super.send(...request);
    else {
      this.#queue.push(request as Request);
      this.#sendQueued();
    }
  }

  /**
   * Only one request at a time waits for the budget, so that a long queue does not delay the other
   * connections.
   */
  #sendQueued(): void {
    while (!this.#isPaused && this.#inFlight < maxInflights && this.#queue.length > 0) {
      const request = this.#queue.shift()!;
      const waitMs = this.#budget.reserveRequest();
      this.#isPaused = waitMs > 0;
      if (this.#isPaused) setTimeout(() => this.#resume(request), waitMs);
      else this.#sendNow(request);
    }
  }

  #resume(request: Request): void {
    this.#sendNow(request);
    this.#isPaused = false;
    this.#sendQueued();
  }

  #sendNow(request: Request): void {
    // A login has begun while the request was queued.
    if (isLoggingIn(this)) {
      this.ready(() => this.send(...request));
      return;
    }
    const [key, version, write, parse, hasRequestTags, hasResponseTags, callback] = request;
    let hasTimedOut = false;
    let timer = setTimeout(() => {
      hasTimedOut = true;
      const graceMs = Math.max(this.#graceMs, this.#budget.isWatched ? watchedGraceMs : 0);
      if (graceMs === 0) this.giveUp();
      else timer = setTimeout(() => this.giveUp(), graceMs);
      callback(createTimeoutError());
    }, this.#options.requestTimeoutMs);
    const sentMs = performance.now();
    this.#inFlight++;
    super.send(key, version, write, parse, hasRequestTags, hasResponseTags, (error, response) => {
      clearTimeout(timer);
      this.#inFlight--;
      if (typeof response === 'object' && !error) this.#budget.countResponse(performance.now() - sentMs);
      if (!hasTimedOut)
        callback(error && this.failure instanceof platformatic.TimeoutError ? this.failure : error, response);
      if (this.#queue.length > 0) queueMicrotask(() => this.#sendQueued());
    });
  }
}
