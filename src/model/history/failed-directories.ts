/**
 * Reads the evidence of a fault that took only one log directory of each broker offline. Its keys are fields
 * of stored histories, so they cannot be reworded.
 */
import type { Evidence } from './entry.ts';

export interface FailedDirectory {
  node: string;
  folder: string;
  /** The partitions of the test topic that had a replica in this directory, and in the broker's others. */
  offline: number[];
  online: number[];
}

/** @returns an empty list for other faults */
export function listFailedDirectories({
  nodes,
  evidence,
}: {
  nodes: readonly string[];
  evidence: Evidence;
}): FailedDirectory[] {
  const readNumbers = (fact: string): number[] => String(evidence[fact]).match(/\d+/g)?.map(Number) ?? [];
  return nodes
    .filter((node) => `${node} offline directory` in evidence)
    .map((node) => ({
      node,
      folder: String(evidence[`${node} offline directory`]),
      offline: readNumbers(`${node} offline replicas`),
      online: readNumbers(`${node} online replicas`),
    }));
}
