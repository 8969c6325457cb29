import type { EventFields } from '../../model/history/validate.ts';
import {
  type EffectiveSettings,
  type fileFormats,
  type GroupName,
  groupNames,
  type OffsetReset,
  offsetResets,
  type Region,
  regions,
} from './model.ts';

export interface TopicDifference {
  name: string;
  primary: string;
  standby: string;
}

export type MirrorEventBody =
  /** MirrorMaker has settled. From now on, a failover would show its ordinary behaviour. */
  | {
      kind: 'mirror-began';
      version: string;
      /** The aliases of the clusters. */
      source: string;
      target: string;
      /** The format of the user's file. Missing without a file. */
      file?: (typeof fileFormats)[number] | undefined;
      topic: string;
      copy: string;
      settings: EffectiveSettings;
      offsetReset: OffsetReset;
      differences: TopicDifference[];
    }
  /** A cluster has acknowledged these records. */
  | { kind: 'mirror-written'; region: Region; ids: number[] }
  /** A `read_committed` consumer found these records in the standby cluster. */
  | { kind: 'mirror-arrived'; records: [partition: number, offset: number, id: number][] }
  /** A group has processed these records. In the primary cluster, it has committed them too. */
  | { kind: 'mirror-read'; group: GroupName; region: Region; ids: number[] }
  /**
   * The committed offsets of the groups in the standby cluster, by partition. The end offsets were fetched
   * after them.
   */
  | { kind: 'mirror-offsets'; offsets: Record<GroupName, (number | null)[]>; ends: number[] }
  /** MirrorMaker was killed, or has exited. */
  | { kind: 'mirror-crashed' }
  /** The producer has left the primary cluster. */
  | { kind: 'mirror-switched'; isPlanned: boolean }
  /** The whole copy was read. The `unfinished` groups have not reached its end. */
  | { kind: 'mirror-ended'; unfinished: GroupName[] };

declare module '../../base/extension-types.ts' {
  interface AddedEvents {
    mirror: MirrorEventBody;
  }
}

/** What happened to the records of the mirrored topic, in both regions. */
export const events: EventFields<MirrorEventBody> = {
  'mirror-began': {
    version: 'string',
    source: 'string',
    target: 'string',
    topic: 'string',
    copy: 'string',
    settings: 'object',
    offsetReset: offsetResets,
    differences: 'array',
  },
  'mirror-written': { region: regions, ids: 'array' },
  'mirror-arrived': { records: 'array' },
  'mirror-read': { group: groupNames, region: regions, ids: 'array' },
  'mirror-offsets': { offsets: 'object', ends: 'array' },
  'mirror-crashed': {},
  'mirror-switched': { isPlanned: 'boolean' },
  'mirror-ended': { unfinished: 'array' },
};
