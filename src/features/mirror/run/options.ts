import { z } from 'zod';
import { compareVersions } from '../../../model/cluster/mode.ts';
import { defaultMirrorVersion, fileFormats, laggingByMs, recordsPerSecond } from '../model.ts';

/** The first with `IdentityReplicationPolicy` and `offset-syncs.topic.location`. */
const oldestVersion = '3.0.0';

export const mirrorVersion = z
  .string()
  .refine((text) => /^\d+\.\d+\.\d+$/.test(text) && compareVersions(text, oldestVersion) >= 0, {
    error: `must be a Kafka version from ${oldestVersion} on, such as ${defaultMirrorVersion}`,
  });

export const mirrorSchema = z.strictObject({
  /** The Kafka version of MirrorMaker. */
  version: mirrorVersion.default(defaultMirrorVersion),
  /** The alias of the run's cluster. */
  source: z.string().min(1).default('primary'),
  /** The alias of the standby cluster. */
  target: z.string().min(1).default('standby'),
  /** Lines of mm2.properties. By default, `sync.group.offsets.enabled=true`. */
  settings: z.record(z.string(), z.string()).default({ 'sync.group.offsets.enabled': 'true' }),
  /** The format in which advice is printed. `--mirror-config` sets it. */
  file: z.enum(fileFormats).optional(),
});
export type MirrorOptions = z.output<typeof mirrorSchema>;
export type MirrorFile = Omit<MirrorOptions, 'version'> & { version?: string | undefined };

/** For a dry run. */
export const describeMirror = ({ version }: MirrorOptions): string[] => [
  `boot a standby cluster, and start MirrorMaker ${version}`,
  `write ${recordsPerSecond} records per second to a mirrored topic, and read them in a current group, a group that lags by ${laggingByMs / 1_000} s, and a new group`,
];
