/**
 * Decides when kafka-chaos may connect to a broker, and when it may send a request. All clients of this
 * process share the budget of an address.
 *
 * Handshakes need the most care. With TLS and SCRAM, one costs a broker as much as many requests, on the
 * network threads that also serve its other clients. So they take turns, and a slower broker gets fewer of
 * them.
 */
import { splitAddress } from '../../../model/cluster/access.ts';
import { type BudgetUsage, budgetLimits, mergeUsage } from '../../../model/cluster/budget.ts';

/**
 * - `ordinary` clients can wait.
 * - `urgent` clients measure time, so they go first.
 * - A `probe` without any connection would report its waiting as an outage, so it may connect beside others.
 * - A `ping` proves a fault, so it must also get its turn while other handshakes hang.
 */
export type Priority = 'ordinary' | 'urgent' | 'probe' | 'ping';

export interface ConnectionRequest {
  priority?: Priority | undefined;
  /** Ends the handshake as if it had timed out. It is called if the handshake seems to be lost. */
  abandon?(): void;
  /** The client stops waiting for its turn if the broker completes no handshake for this long. */
  timeoutMs: number;
  signal?: AbortSignal | undefined;
}

/** The permission for one connection. Calling a function again has no effect. */
export interface Permit {
  completeHandshake(): void;
  /** The connection has been closed, or could not be opened. */
  release(): void;
}

/** A client got no turn to connect, because the broker does not complete the handshakes of other clients. */
export class NoTurnError extends Error {
  code = 'CLIENT_TIMEOUT';
}

/**
 * A handshake can hang for good, so another one may begin beside it after this time, a third after twice this
 * time.
 */
const overlapAfterMs = 500;
/** The other handshakes are reserved for urgent clients. */
const ordinaryHandshakes = 2;
const reservedForPings = 1;
/** The probe's writer and reader do not wait for each other, or for one other client. */
const handshakesBesideProbe = 2;
/** A client overtakes the ordinary ones that have waited for less than this. */
const headStartMs: Record<Priority, number> = { ordinary: 0, urgent: 2_000, probe: 4_000, ping: 4_000 };
/** A handshake is lost if a later one has completed, and it has already taken this many times as long. */
const lostFactor = 4;
/** After a handshake, the broker gets as much time for its other clients, up to this limit. */
const longestRestMs = 100;
/** Handshakes that can wait keep a broker busy for at most a tenth of the time. */
const patientRestFactor = 9;
/** A distant broker has slow handshakes without being busy, and a run needs about twenty of them to start. */
const longestPatientRestMs = 1_000;
const burst = { requests: budgetLimits.requestsPerSecond / 10, ms: 100 };

interface Waiter extends ConnectionRequest {
  sinceMs: number;
  resolve(permit: Permit): void;
  reject(error: Error): void;
}

interface Handshake extends ConnectionRequest {
  beganMs: number;
}

const getRank = ({ sinceMs, priority = 'ordinary' }: Waiter): number => sinceMs - headStartMs[priority];

export class BrokerBudget {
  /**
   * The broker belongs to a test cluster. Nobody else uses it, so only the limits apply, without rests or
   * priorities.
   */
  isDedicated = false;
  /** The broker belongs to a watched cluster, which may be in production. */
  isWatched = false;
  /** Nothing is measured yet, so all clients can wait. */
  isWarmingUp = false;
  /** How many responses the broker has sent, on any connection. */
  responses = 0;
  /** The fastest response, which consists mostly of the distance to the broker. */
  roundTripMs = Infinity;
  readonly #server: string;
  readonly #connections = new Set<Permit>();
  /** Those in progress, the oldest first. */
  readonly #handshakes = new Map<Permit, Handshake>();
  #lastEnded = { atMs: -Infinity, tookMs: 0, wasRefused: false };
  #lastCompletedMs = -Infinity;
  #patientTurnMs = -Infinity;
  #waiters: Waiter[] = [];
  #timer: NodeJS.Timeout | undefined;
  /** When the requests of the last second were sent, or will be. */
  readonly #requestTimesMs: number[] = [];
  #peak = mergeUsage([]);

  constructor(server: string) {
    this.#server = server;
  }

  /** Returns when the client may connect. @throws NoTurnError, or the reason of the signal */
  async waitForTurn(request: ConnectionRequest): Promise<Permit> {
    const { promise, resolve, reject } = Promise.withResolvers<Permit>();
    // The probe tries again and again while the broker refuses it, and would keep out the client that repairs
    // its login.
    const areAllEqual = request.priority !== 'ping' && (this.isDedicated || this.#lastEnded.wasRefused);
    const priority = areAllEqual ? 'probe' : request.priority;
    this.#waiters.push({ ...request, priority, sinceMs: performance.now(), resolve, reject });
    this.#waiters.sort((a, b) => getRank(a) - getRank(b));
    const admit = () => this.#admit();
    request.signal?.addEventListener('abort', admit);
    admit();
    // Replacing a handshake aborts its signal. That must not give its place to a second client.
    return await promise.finally(() => request.signal?.removeEventListener('abort', admit));
  }

  isConnecting(): boolean {
    return this.#waiters.length + this.#handshakes.size > 0;
  }

  /** Whether the broker can afford a connection now that would only make the measurement more precise. */
  hasRoomForSpare(): boolean {
    const { atMs, tookMs } = this.#lastEnded;
    return (
      !this.isConnecting() &&
      this.#connections.size < budgetLimits.connections / 2 &&
      performance.now() >= atMs + patientRestFactor * tookMs
    );
  }

  /**
   * Whether a client that has waited since this time was delayed by the budget, and not by a silent broker.
   */
  hasDelayedSince(sinceMs: number): boolean {
    return (
      this.#lastCompletedMs > sinceMs || this.#connections.size >= budgetLimits.connections - reservedForPings
    );
  }

  /** @returns how long the request has to wait, in ms */
  reserveRequest(): number {
    const nowMs = performance.now();
    const times = this.#requestTimesMs;
    const atMs = Math.max(nowMs, (times.at(-burst.requests) ?? -Infinity) + burst.ms);
    // Whole numbers add up without rounding errors.
    times.push(Math.floor(atMs));
    while (times[0]! <= atMs - 1_000) times.shift();
    this.#peak.requestsPerSecond = Math.max(this.#peak.requestsPerSecond, times.length);
    return atMs - nowMs;
  }

  countResponse(tookMs: number): void {
    this.responses++;
    this.roundTripMs = Math.min(this.roundTripMs, tookMs);
  }

  /** Returns the highest usage since the last call. */
  takeUsage(): BudgetUsage {
    const peak = this.#peak;
    this.#peak = this.#getPresentUsage();
    return peak;
  }

  #getPresentUsage(): BudgetUsage {
    return { connections: this.#connections.size, handshakes: this.#handshakes.size, requestsPerSecond: 0 };
  }

  /**
   * Lets the next client connect if its turn has come, and dismisses the clients that have waited for too
   * long.
   */
  #admit(): void {
    clearTimeout(this.#timer);
    const nowMs = performance.now();
    const next = this.#waiters.find((each) => !each.signal?.aborted && this.#getTurnMs(each) <= nowMs);
    this.#waiters = this.#waiters.filter((waiter) => {
      if (waiter === next) return false;
      if (waiter.signal?.aborted) waiter.reject(waiter.signal.reason);
      else if (this.#getDeadlineMs(waiter) > nowMs) return true;
      else waiter.reject(new NoTurnError(`Connection to ${this.#server} timed out.`));
      return false;
    });
    next?.resolve(this.#grant(next));
    const dueMs = this.#waiters.flatMap((each) => [this.#getTurnMs(each), this.#getDeadlineMs(each)]);
    if (dueMs.length > 0)
      this.#timer = setTimeout(() => this.#admit(), Math.max(1, Math.min(...dueMs) - nowMs));
  }

  #getDeadlineMs({ sinceMs, timeoutMs }: Waiter): number {
    return Math.max(sinceMs, this.#lastCompletedMs + longestRestMs, this.#patientTurnMs) + timeoutMs;
  }

  #isPatient({ priority = 'ordinary' }: ConnectionRequest): boolean {
    return !this.isDedicated && (priority === 'ordinary' || this.isWarmingUp);
  }

  /** @returns Infinity if a handshake or a connection has to end first */
  #getTurnMs(waiter: Waiter): number {
    const { priority = 'ordinary' } = waiter;
    if (this.isDedicated && this.#hasRoomFor(waiter)) return -Infinity;
    if (!this.#hasRoomFor(waiter) && (priority === 'ordinary' || this.#findReplaceable() === undefined))
      return Infinity;
    const { atMs, tookMs } = this.#lastEnded;
    const restedMs = atMs + Math.min(tookMs, longestRestMs);
    if (priority === 'ping') return restedMs;
    const began = Array.from(this.#handshakes.values(), ({ beganMs }) => beganMs);
    const overlapMs = Math.max(...began) + began.length * overlapAfterMs;
    if (this.#isPatient(waiter)) return Math.max(restedMs, overlapMs, this.#patientTurnMs);
    return priority === 'probe' && began.length <= handshakesBesideProbe
      ? restedMs
      : Math.max(restedMs, overlapMs);
  }

  #hasRoomFor({ priority = 'ordinary' }: Waiter): boolean {
    const reserved = priority === 'ping' ? 0 : reservedForPings;
    const handshakes = priority === 'ordinary' ? ordinaryHandshakes : budgetLimits.handshakes - reserved;
    return this.#connections.size < budgetLimits.connections - reserved && this.#handshakes.size < handshakes;
  }

  /**
   * A load balancer without a backend accepts connections that are never answered, so only a new handshake
   * shows that the broker is back. It replaces the newest one. The older ones remain, in case the broker is
   * only slow.
   */
  #findReplaceable(): Permit | undefined {
    const all = [...this.#handshakes];
    const doAllHang =
      all.length > ordinaryHandshakes && all.every(([, each]) => each.beganMs > this.#lastCompletedMs);
    return doAllHang ? all.findLast(([, each]) => each.abandon !== undefined)?.[0] : undefined;
  }

  #abandon(permit: Permit): void {
    const { abandon } = this.#handshakes.get(permit)!;
    if (abandon === undefined) return;
    this.#handshakes.delete(permit);
    this.#connections.delete(permit);
    abandon();
  }

  #grant(waiter: Waiter): Permit {
    if (!this.#hasRoomFor(waiter)) this.#abandon(this.#findReplaceable()!);
    const permit: Permit = {
      completeHandshake: () => {
        this.#endHandshake(permit, true);
        this.#admit();
      },
      release: () => {
        this.#connections.delete(permit);
        this.#endHandshake(permit, false);
        this.#admit();
      },
    };
    this.#connections.add(permit);
    this.#handshakes.set(permit, { ...waiter, beganMs: performance.now() });
    this.#peak = mergeUsage([this.#peak, this.#getPresentUsage()]);
    return permit;
  }

  #endHandshake(permit: Permit, isComplete: boolean): void {
    const handshake = this.#handshakes.get(permit);
    if (handshake === undefined) return;
    this.#handshakes.delete(permit);
    const atMs = performance.now();
    const tookMs = atMs - handshake.beganMs;
    this.#lastEnded = { atMs, tookMs, wasRefused: !isComplete && tookMs < overlapAfterMs };
    if (!isComplete) return;
    this.#lastCompletedMs = atMs;
    // A ping does not log in, so it says little about how long other handshakes take.
    if (handshake.priority === 'ping') return;
    if (this.#isPatient(handshake))
      this.#patientTurnMs = atMs + Math.min(patientRestFactor * tookMs, longestPatientRestMs);
    const lostAfterMs = lostFactor * Math.max(tookMs, overlapAfterMs);
    for (const [other, { beganMs }] of this.#handshakes)
      if (atMs - beganMs > lostAfterMs) this.#abandon(other);
  }
}

/** By `host:port`. */
export const budgets = new Map<string, BrokerBudget>();

/** @param server `host:port` */
export function getBudget(server: string): BrokerBudget {
  const { host, port } = splitAddress(server);
  const key = `${host}:${port}`;
  return budgets.getOrInsertComputed(key, () => new BrokerBudget(server));
}

/** Returns the highest usage of any of these brokers since the last call. By default, of all brokers. */
export const takeUsage = (servers: Iterable<string> = budgets.keys()): BudgetUsage =>
  mergeUsage(Array.from(servers, (server) => getBudget(server).takeUsage()));
