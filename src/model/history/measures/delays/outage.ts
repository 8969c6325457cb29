import { nsPerMs, type Span } from '../time.ts';
import type { Availability } from '../windows.ts';
import type { Timeouts } from './evidence.ts';
import type { Delay } from './schema.ts';

/** What a library calls settings, by their names in the Java client. Missing if they are the same. */
export type SettingNames = Readonly<Record<string, string>>;

export type TimeoutsByClient = Readonly<
  Record<string, { writes: Timeouts; reads: Timeouts; areLogged: boolean; names?: SettingNames | undefined }>
>;

/** Shorter differences are those of a busy machine. */
export const noticeableNs = 2_000 * nsPerMs;
/** Shorter parts are left to the next one. */
export const shortestPartNs = 300 * nsPerMs;
/**
 * A client can miss a shorter time in which the cluster serves, and is not delayed by a shorter outage while
 * it is down anyway.
 */
export const briefNs = 1_000 * nsPerMs;

export interface ClientOutages {
  client: string;
  does: Delay['does'];
  /** Whether a client id or the name of a group belongs to the client. */
  isOwn(name: string): boolean;
  felt: Availability;
  /** What the probe felt. */
  cluster: Availability;
  timeouts: Timeouts;
  names: SettingNames;
  logsTimeouts: boolean;
}

/** The one that is explained. */
export interface Outage extends ClientOutages, Span {
  /** The times in which no client was served, in order. */
  excused: readonly Span[];
  /** Until when a fault had cut off this client alone, if one had. */
  reachableNs: number;
  isConcerned(partition: number): boolean;
}
