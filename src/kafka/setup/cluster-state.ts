/** The state of the team's running cluster, which a new test cluster does not have. */
import { z } from 'zod';
import { operatorStatusSchema } from './strimzi/status.ts';

/** A field is missing if the cluster did not report it. */
export const clusterStateSchema = z.object({
  /** The finalized levels. Kafka omits a feature with level 0. */
  features: z.record(z.string(), z.int()).optional(),
  fencedBrokers: z.array(z.int()).optional(),
  reassignedTopics: z.array(z.string()).optional(),
  /** Broker settings that matter to an upgrade, but that the copy of server.properties leaves out. */
  settings: z.record(z.string(), z.string()).optional(),
  operator: operatorStatusSchema.optional(),
});
export type ClusterState = z.output<typeof clusterStateSchema>;

/** The level of `metadata.version` that stands for IV0 of each release. */
const firstLevels = Object.entries({
  '3.0': 0,
  '3.1': 2,
  '3.2': 3,
  '3.3': 4,
  '3.4': 8,
  '3.5': 9,
  '3.6': 12,
  '3.7': 15,
  '3.8': 20,
  '3.9': 21,
  '4.0': 22,
  '4.1': 26,
  '4.2': 28,
  '4.3': 30,
  '4.4': 31,
});
const lastKnownLevel = 33;

/** `3.7-IV4` for level 19. */
export function nameMetadataVersion({ features }: ClusterState = {}): string | undefined {
  const level = features?.['metadata.version'] ?? 0;
  if (level < 1 || level > lastKnownLevel) return undefined;
  const [release, first] = firstLevels.findLast(([, each]) => each <= level)!;
  return `${release}-IV${level - first}`;
}
