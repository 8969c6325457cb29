/**
 * Zones: groups of nodes that fail together, such as data centres. Kafka calls them racks. Each zone has
 * clients of its own besides the clients outside of all zones.
 */
import { z } from 'zod';
import { UsageError } from '../../base/errors.ts';

const letters = 'abcdefghi';
const maxZones = letters.length;
export const zoneNames: readonly string[] = [...letters];
const zoneOfEach = z.string().regex(/^[a-i]+$/, 'must have one zone letter (a to i) per node, such as aab');

/**
 * A number spreads the nodes of every role evenly. A text has one letter for each node, its zone, and is
 * repeated: `aab`.
 */
export const zonesSchema = z.union([
  z.int().min(2).max(maxZones),
  z.strictObject({ brokers: zoneOfEach, controllers: zoneOfEach, zookeepers: zoneOfEach }).partial(),
]);
export type Zones = z.output<typeof zonesSchema>;

/** @param index of the node among those of its role */
export function chooseZone(zones: Zones, role: keyof Exclude<Zones, number>, index: number): string {
  const evenly = letters.slice(0, typeof zones === 'number' ? zones : 3);
  const spread = typeof zones === 'number' ? evenly : (zones[role] ?? evenly);
  return spread[index % spread.length]!;
}

/** "3", or "brokers=aabc,controllers=aab". */
export function readZones(text: string): Zones {
  const pairs = text.split(',').map((pair) => pair.split('='));
  const spread = zonesSchema.safeParse(pairs[0]!.length === 1 ? Number(text) : Object.fromEntries(pairs));
  if (spread.success) return spread.data;
  throw new UsageError(
    `--zones ${text} is not valid; specify a number from 2 to ${maxZones}, or the zone of each node as a letter, such as brokers=aabc,controllers=aab`,
  );
}

/** Reads "1=eu-west-1a,2=eu-west-1b": the racks of a team's own brokers, by their ids. */
export function readRacks(text: string, name = '--racks'): Record<string, string> {
  const pairs = text.split(',').map((pair) => /^(\d+)=(.+)$/.exec(pair)?.slice(1) ?? []);
  if (pairs.some(({ length }) => length === 0) || new Set(pairs.map(([id]) => id)).size < pairs.length)
    throw new UsageError(
      `${name} ${text} is not valid; list each broker id once with its rack, such as 1=a,2=b,3=c`,
    );
  return Object.fromEntries(pairs);
}
