import type { JudgedInput } from './ledger.ts';

/**
 * Kafka has an order only within a partition, and readers rely on it only for one key. Further copies do not
 * count.
 */
export function listReordered(inputs: readonly JudgedInput[]): JudgedInput[] | null {
  const placed = inputs.filter(
    ({ offset, first }) => offset !== undefined && first !== undefined && first.sinceNs === undefined,
  );
  const groups = Map.groupBy(
    placed,
    ({ source, key, first }) => `${source} ${key} ${first!.outlet} ${first!.partition} ${first!.key}`,
  );
  if (groups.size === placed.length) return null;
  const reordered: JudgedInput[] = [];
  for (const group of groups.values()) {
    let latest: JudgedInput | undefined;
    for (const input of group.sort((a, b) => a.first!.offset - b.first!.offset)) {
      // Offsets are used again after an unclean election, and two inputs can overtake each other on their way
      // to Kafka.
      if (latest === undefined || input.sentNs > latest.sentNs) latest = input;
      else if (input.offset! < latest.offset!) reordered.push(input);
    }
  }
  return reordered;
}

/**
 * How long an input has still been in the service after a later one of its partition had come out; 0 for a
 * service that handles one after the other.
 * @param inputs in the order in which they were sent
 */
export function findLongestOvertakenNs(inputs: readonly JudgedInput[]): number {
  const earliestNs = new Map<string, number>();
  let longestNs = 0;
  for (const { source, first } of inputs.toReversed()) {
    if (first === undefined) continue;
    const laterNs = earliestNs.get(source) ?? Infinity;
    longestNs = Math.max(longestNs, first.timeNs - laterNs);
    earliestNs.set(source, Math.min(laterNs, first.timeNs));
  }
  return longestNs;
}
