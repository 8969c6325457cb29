/** When settings, ACLs and quotas became stricter. Times are in ns since the run began. */

import type { Changes } from '../../../model/history/changes.ts';
import type { StoredRestriction } from '../events.ts';

/** The producers of a topic, or a group that reads it. */
export interface Traffic {
  topic: string;
  group?: string;
}

export const nameTraffic = ({ topic, group }: Traffic): string =>
  group === undefined ? topic : `${topic} ${group}`;

export interface TimedRestriction extends Omit<StoredRestriction, 'stops'> {
  /** Such as "message.max.bytes of broker-1 changed from 1048588 to 500". */
  text: string;
  /** When it was last seen to be absent. */
  afterNs: number;
  seenNs: number;
  isLifted: boolean;
  stops: ReadonlySet<string>;
}

export class Restrictions {
  readonly #sources = new Map<string, { askedNs: number; inForce: Map<string, TimedRestriction> }>();
  readonly #all: TimedRestriction[] = [];

  add(source: string, { set, removed }: Changes<StoredRestriction>, askedNs: number, seenNs: number): void {
    const { askedNs: afterNs = 0, inForce = new Map<string, TimedRestriction>() } =
      this.#sources.get(source) ?? {};
    for (const text of removed) {
      inForce.get(text)!.isLifted = true;
      inForce.delete(text);
    }
    for (const [text, found] of set) {
      const [known, stops] = [inForce.get(text), new Set(found.stops)];
      const timed = known
        ? Object.assign(known, { stops })
        : { ...found, stops, text, afterNs, seenNs, isLifted: false };
      if (known === undefined) this.#all.push(timed);
      inForce.set(text, timed);
    }
    this.#sources.set(source, { askedNs, inForce });
  }

  /** The oldest first. */
  listFor(traffic: Traffic): TimedRestriction[] {
    const name = nameTraffic(traffic);
    return this.#all.filter(({ stops }) => stops.has(name));
  }
}
