/**
 * The connections of a probe to one broker. Each carries one attempt at a time.
 *
 * Every partition is entitled to one connection, so that a stalled partition does not delay the others. One
 * waiting request is enough to see the end of an outage. Further attempts of a partition only get spare
 * connections, which are opened as slowly as the budget demands.
 */

import type { Connection } from '@platformatic/kafka';
import { assumeOffer, fetchOffer, type Offer } from './apis.ts';
import { getBudget } from './budget/broker-budget.ts';
import {
  BudgetedConnection,
  type ConnectionOptions,
  getConnectTimeoutMs,
} from './budget/budgeted-connection.ts';
import { platformaticError } from './client-errors.ts';
import { isOpen } from './reauthentication.ts';

export interface PoolOptions extends Omit<ConnectionOptions, 'priority'> {
  /** No spare connection is opened if the pool has this many. */
  spareUpTo: number;
  maxConnections: number;
  isMuted(connection: Connection): boolean;
}

/** An attempt's claim to a connection. */
export interface Claim {
  /** Undefined if the attempt has to be skipped. It is rejected if the broker cannot be reached. */
  connection: Promise<BudgetedConnection | undefined>;
  /**
   * The attempt has timed out. A connection stays claimed, because its response may still arrive.
   * @returns whether the attempt has waited for the broker, and not for the budget
   */
  giveUp(): boolean;
  release(): void;
}

interface Claimant extends PromiseWithResolvers<BudgetedConnection | undefined> {
  partition: number;
  sinceMs: number;
  hasGivenUp: boolean;
}

/**
 * An attempt that has waited for longer is skipped if there is a newer one, so that a recovering broker gets
 * no backlog.
 */
const staleAfterMs = 100;
/** Further idle connections go back to the budget. */
const maxIdle = 16;

export class ConnectionPool {
  readonly #server: string;
  readonly #options: PoolOptions;
  #idle: BudgetedConnection[] = [];
  readonly #busy = new Map<Claimant, BudgetedConnection>();
  /** When each of these connections was requested. */
  readonly #opening = new Map<BudgetedConnection, number>();
  #waiting: Claimant[] = [];
  /** All that have claimed a connection. */
  readonly #partitions = new Set<number>();
  #openedAhead = 0;
  #offer: Offer | undefined;
  #lastResponseMs = -Infinity;

  constructor(server: string, options: PoolOptions) {
    this.#server = server;
    this.#options = options;
  }

  claim(partition: number): Claim {
    const resolvers = Promise.withResolvers<BudgetedConnection | undefined>();
    const claimant: Claimant = { ...resolvers, partition, sinceMs: performance.now(), hasGivenUp: false };
    this.#partitions.add(partition);
    this.#waiting.push(claimant);
    this.#dispatch();
    return {
      connection: claimant.promise,
      giveUp: () => {
        const hasWaitedForBroker = this.#busy.has(claimant) || this.#isBrokerSilent(claimant);
        claimant.hasGivenUp = true;
        this.#skip((each) => each === claimant);
        this.#dispatch();
        return hasWaitedForBroker;
      },
      release: () => {
        const connection = this.#busy.get(claimant);
        if (connection === undefined) return;
        this.#busy.delete(claimant);
        const hasAnswered = isOpen(connection) && connection.isIdle();
        if (hasAnswered) this.#lastResponseMs = performance.now();
        this.#addIdle(connection);
        if (hasAnswered) this.#openAhead();
      },
    };
  }

  close(): void {
    this.#skip(() => true);
    for (const each of [...this.#idle, ...this.#busy.values(), ...this.#opening.keys()]) each.destroy();
  }

  /** Whether the attempt would have got no response on a connection of its own, either. */
  #isBrokerSilent({ sinceMs }: Claimant): boolean {
    if (this.#lastResponseMs > sinceMs) return false;
    return this.#busy.size > 0 || !getBudget(this.#server).hasDelayedSince(sinceMs);
  }

  #skip(isSkipped: (claimant: Claimant) => boolean): void {
    const skipped = this.#waiting.filter(isSkipped);
    this.#waiting = this.#waiting.filter((each) => !skipped.includes(each));
    for (const each of skipped) each.resolve(undefined);
  }

  #addIdle(connection: BudgetedConnection): void {
    if (isOpen(connection)) this.#idle.push(connection);
    else connection.destroy();
    this.#dispatch();
    // The oldest one goes, because the probe stops waiting for a quota when the muted connection closes.
    if (this.#idle.length > maxIdle) this.#idle.shift()!.destroy();
  }

  /** The longest-waiting attempt whose partition has no request in flight. */
  #findEntitled(): Claimant | undefined {
    const served = new Set(this.#busy.keys().flatMap((each) => (each.hasGivenUp ? [] : [each.partition])));
    return this.#waiting.find(({ partition }) => !served.has(partition));
  }

  /** Hands the idle connections to waiting attempts, and asks for another connection if attempts are left. */
  #dispatch(): void {
    this.#idle = this.#idle.filter(isOpen);
    while (this.#waiting.length > 0) {
      const usable = this.#idle.filter((each) => each.isIdle() && !this.#options.isMuted(each));
      const entitled = this.#findEntitled();
      // The last idle connection is kept for other partitions, such as one whose leader moves to this broker.
      if (usable.length < (entitled === undefined ? 2 : 1)) {
        this.#grow(entitled !== undefined);
        return;
      }
      this.#assign((entitled ?? this.#waiting[0]!).partition, usable.at(-1)!);
    }
  }

  #assign(partition: number, connection: BudgetedConnection): void {
    const own = this.#waiting.filter((each) => each.partition === partition);
    const chosen = own.find(({ sinceMs }) => performance.now() - sinceMs < staleAfterMs) ?? own.at(-1)!;
    const stale = own.slice(0, own.indexOf(chosen));
    // A frozen broker still accepts connections. While it answers nothing, the older attempts remain to prove
    // the outage.
    const isUnanswered = ({ sinceMs }: Claimant) => this.#busy.size > 0 && this.#lastResponseMs < sinceMs;
    this.#skip((each) => stale.includes(each) && !isUnanswered(each));
    this.#waiting = this.#waiting.filter((each) => each !== chosen);
    this.#idle = this.#idle.filter((each) => each !== connection);
    this.#busy.set(chosen, connection);
    chosen.resolve(connection);
  }

  #grow(isEntitled: boolean): void {
    const { access, maxConnections } = this.#options;
    // A handshake can be lost, so the pool does not wait for the whole timeout before it tries another one.
    if (performance.now() - Math.max(...this.#opening.values()) < getConnectTimeoutMs(access) / 5) return;
    if (this.#opening.keys().some(({ socket }) => socket === undefined)) return;
    const mayGrow = isEntitled
      ? this.#countConnections() < maxConnections || this.#closeAbandoned()
      : this.#hasRoomForSpare();
    if (mayGrow) void this.#open();
  }

  /**
   * Partitions can share a connection to a fast broker. Once it is slow, so are handshakes, and the
   * partitions would wait for each other. The attempts are limited, because a broker may refuse all of them.
   */
  #openAhead(): void {
    const wanted = Math.min(this.#partitions.size, this.#options.maxConnections, maxIdle);
    if (Math.max(this.#countConnections(), this.#openedAhead) >= wanted || !this.#hasRoomForSpare()) return;
    this.#openedAhead++;
    void this.#open();
  }

  #countConnections(): number {
    return this.#idle.length + this.#busy.size + this.#opening.size;
  }

  #hasRoomForSpare(): boolean {
    return this.#countConnections() < this.#options.spareUpTo && getBudget(this.#server).hasRoomForSpare();
  }

  /**
   * Closes the oldest connection whose attempt has timed out, or on which nothing was ever answered.
   * @returns whether there was one
   */
  #closeAbandoned(): boolean {
    const abandoned = this.#busy.keys().find(({ hasGivenUp }) => hasGivenUp);
    if (abandoned !== undefined) {
      this.#busy.get(abandoned)!.destroy();
      return this.#busy.delete(abandoned);
    }
    const [unanswered] = this.#opening.keys();
    if (unanswered === undefined || this.#hasOpenConnection()) return false;
    unanswered.giveUp();
    return true;
  }

  async #open(): Promise<void> {
    const priority = this.#hasOpenConnection() ? 'urgent' : 'probe';
    const connection = new BudgetedConnection(this.#server, { ...this.#options, priority });
    this.#opening.set(connection, performance.now());
    try {
      await connection.open();
      // While another connection is open, the broker cannot have restarted, so it need not be asked for its
      // versions.
      if (this.#offer !== undefined && this.#hasOpenConnection()) assumeOffer(connection, this.#offer);
      this.#offer = await fetchOffer(connection);
      this.#opening.delete(connection);
      this.#addIdle(connection);
    } catch (error) {
      this.#opening.delete(connection);
      const cause = connection.failure ?? error;
      connection.destroy();
      // A broker can refuse new connections and still serve the old ones. A timeout is left to the attempts'
      // own timers.
      if (this.#hasOpenConnection() || platformaticError(cause as Error).name === 'CLIENT_TIMEOUT') return;
      for (const each of this.#waiting.splice(0)) each.reject(cause);
    }
  }

  #hasOpenConnection(): boolean {
    return [...this.#idle, ...this.#busy.values()].some(isOpen);
  }
}
