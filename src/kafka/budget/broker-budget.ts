/**
 * Decides when kafka-chaos may connect to a broker, and when it may send a request. All clients of this process share the
 * budget of an address.
 *
 * Handshakes need the most care. With TLS and SCRAM, one costs a broker as much as many requests, on the network threads
 * that also serve its other clients. So they take turns, and a slower broker gets fewer of them.
 */
import { splitAddress } from '../../cluster/access.ts';
import { type BudgetUsage, budgetLimits, mergeUsage } from '../../cluster/budget.ts';

export interface ConnectionRequest {
  /**
   * `urgent` is for clients that measure time, whose waiting would look like an outage. A `ping` proves a fault, so it must
   * also get its turn while other handshakes hang. The default is `ordinary`.
   */
  priority?: 'ordinary' | 'urgent' | 'ping' | undefined;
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

/** A handshake can hang for good, so another one may begin beside it after this time, a third after twice this time. */
const overlapAfterMs = 500;
/** The other handshakes are reserved for urgent clients. */
const ordinaryHandshakes = 2;
const reservedForPings = 1;
/** Urgent clients overtake those that have waited for less than this. */
const headStartMs = 2_000;
/** After a handshake, the broker gets as much time for its other clients, up to this limit. */
const longestRestMs = 100;
/** Handshakes that can wait keep a broker busy for at most a tenth of the time. */
const patientRestFactor = 9;
/** A distant broker has slow handshakes without being busy, and a run needs about twenty of them to start. */
const longestOrdinaryRestMs = 1_000;
const burst = { requests: budgetLimits.requestsPerSecond / 10, ms: 100 };

interface Waiter extends ConnectionRequest {
  sinceMs: number;
  resolve(permit: Permit): void;
  reject(error: Error): void;
}

const getRank = ({ sinceMs, priority = 'ordinary' }: Waiter): number =>
  sinceMs - (priority === 'ordinary' ? 0 : headStartMs);

export class BrokerBudget {
  /** The broker belongs to a test cluster. Nobody else uses it, so ordinary clients need no long rests. */
  isDedicated = false;
  readonly #server: string;
  readonly #connections = new Set<Permit>();
  /** When each handshake in progress began. */
  readonly #handshakes = new Map<Permit, number>();
  #lastEnded = { atMs: -Infinity, tookMs: 0 };
  #lastCompleted = { atMs: -Infinity, beganMs: -Infinity };
  #ordinaryTurnMs = -Infinity;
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
    this.#waiters.push({ ...request, sinceMs: performance.now(), resolve, reject });
    this.#waiters.sort((a, b) => getRank(a) - getRank(b));
    request.signal?.addEventListener('abort', () => this.#admit(), { once: true });
    this.#admit();
    return await promise;
  }

  /** Whether the broker can afford a connection now that would only make the measurement more precise. */
  hasRoomForSpare(): boolean {
    const { atMs, tookMs } = this.#lastEnded;
    return (
      this.#waiters.length + this.#handshakes.size === 0 &&
      this.#connections.size < budgetLimits.connections / 2 &&
      performance.now() >= atMs + patientRestFactor * tookMs
    );
  }

  /** Whether a client that has waited since this time was delayed by the budget, and not by a silent broker. */
  hasDelayedSince(sinceMs: number): boolean {
    return (
      this.#lastCompleted.atMs > sinceMs ||
      this.#connections.size >= budgetLimits.connections - reservedForPings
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

  /** Returns the highest usage since the last call. */
  takeUsage(): BudgetUsage {
    const peak = this.#peak;
    this.#peak = this.#getPresentUsage();
    return peak;
  }

  #getPresentUsage(): BudgetUsage {
    return { connections: this.#connections.size, handshakes: this.#handshakes.size, requestsPerSecond: 0 };
  }

  /** Lets the next client connect if its turn has come, and dismisses the clients that have waited for too long. */
  #admit(): void {
    clearTimeout(this.#timer);
    const nowMs = performance.now();
    const next = this.#waiters.find((each) => !each.signal?.aborted && this.#getTurnMs(each) <= nowMs);
    this.#waiters = this.#waiters.filter((waiter) => {
      if (waiter === next) waiter.resolve(this.#grant(waiter));
      else if (waiter.signal?.aborted) waiter.reject(waiter.signal.reason);
      else if (this.#getDeadlineMs(waiter) > nowMs) return true;
      else waiter.reject(new NoTurnError(`Connection to ${this.#server} timed out.`));
      return false;
    });
    const dueMs = this.#waiters.flatMap((each) => [this.#getTurnMs(each), this.#getDeadlineMs(each)]);
    if (dueMs.length > 0)
      this.#timer = setTimeout(() => this.#admit(), Math.max(1, Math.min(...dueMs) - nowMs));
  }

  #getDeadlineMs({ sinceMs, timeoutMs }: Waiter): number {
    const { atMs } = this.#lastCompleted;
    return Math.max(sinceMs, atMs + longestRestMs, this.#ordinaryTurnMs) + timeoutMs;
  }

  /** @returns Infinity if a handshake or a connection has to end first */
  #getTurnMs({ priority = 'ordinary' }: Waiter): number {
    // A handshake that a later one has overtaken is probably lost.
    const pending = [...this.#handshakes.values()].filter(
      (beganMs) => beganMs >= this.#lastCompleted.beganMs,
    );
    const reserved = priority === 'ping' ? 0 : reservedForPings;
    const isFull =
      this.#connections.size >= budgetLimits.connections - reserved ||
      this.#handshakes.size >= budgetLimits.handshakes - reserved ||
      (priority === 'ordinary' && pending.length >= ordinaryHandshakes);
    if (isFull) return Infinity;
    const { atMs, tookMs } = this.#lastEnded;
    const restedMs = atMs + Math.min(tookMs, longestRestMs);
    if (priority === 'ping') return restedMs;
    const overlapMs = Math.max(...pending) + pending.length * overlapAfterMs;
    return Math.max(restedMs, overlapMs, priority === 'ordinary' ? this.#ordinaryTurnMs : -Infinity);
  }

  #grant({ priority = 'ordinary' }: Waiter): Permit {
    const beganMs = performance.now();
    const endHandshake = (isComplete: boolean) => {
      const atMs = performance.now();
      if (this.#handshakes.delete(permit)) {
        this.#lastEnded = { atMs, tookMs: atMs - beganMs };
        if (isComplete) this.#lastCompleted = { atMs, beganMs };
        if (isComplete && priority === 'ordinary' && !this.isDedicated)
          this.#ordinaryTurnMs = atMs + Math.min(patientRestFactor * (atMs - beganMs), longestOrdinaryRestMs);
      }
      this.#admit();
    };
    const permit: Permit = {
      completeHandshake: () => endHandshake(true),
      release: () => {
        if (this.#connections.delete(permit)) endHandshake(false);
      },
    };
    this.#connections.add(permit);
    this.#handshakes.set(permit, beganMs);
    this.#peak = mergeUsage([this.#peak, this.#getPresentUsage()]);
    return permit;
  }
}

const budgets = new Map<string, BrokerBudget>();

/** @param server `host:port` */
export function getBudget(server: string): BrokerBudget {
  const { host, port } = splitAddress(server);
  const key = `${host}:${port}`;
  if (!budgets.has(key)) budgets.set(key, new BrokerBudget(server));
  return budgets.get(key)!;
}

/** Returns the highest usage of any of these brokers since the last call. By default, of all brokers. */
export const takeUsage = (servers: Iterable<string> = budgets.keys()): BudgetUsage =>
  mergeUsage(Array.from(servers, (server) => getBudget(server).takeUsage()));
