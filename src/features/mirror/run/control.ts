import type { ControlledProcess } from '../../../model/cluster/built-program.ts';

export interface FailoverOptions {
  /** Whether the switch waits until MirrorMaker has copied all records. */
  planned: boolean;
  groupsAfterMs: number;
}

/** A standby cluster with MirrorMaker, as faults and steps use it. */
export interface MirrorControl {
  mirrorMaker: ControlledProcess;
  /** Records that MirrorMaker was killed. */
  reportCrash(): void;
  /** @returns a function that tells whether a record that is written from now on was copied */
  followNextRecord(): () => boolean;
  /** Moves the clients of the mirrored topic to the standby cluster, for the rest of the run. */
  failOver(options: FailoverOptions): Promise<void>;
}

declare module '../../../base/extension-types.ts' {
  interface AddedControls {
    mirror?: MirrorControl | undefined;
  }
}
