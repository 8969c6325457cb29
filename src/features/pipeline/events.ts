/** What a history records about the instances of a pipeline and about its consumer group. */

export interface GroupMember {
  /** The member id. It changes when an instance restarts, or when the group has removed the member. */
  id: string;
  /** The `group.instance.id` of a static member, and otherwise the member id. */
  name: string;
  /** Such as `orders-0`. Older brokers report none during a rebalance. */
  partitions: string[];
}

export const instanceSignals = ['SIGTERM', 'SIGKILL', 'SIGSTOP'] as const;
export type InstanceSignal = (typeof instanceSignals)[number];

export type PipelineEventBody =
  /** The members of the pipeline's group or their input partitions have changed, as its coordinator reports them. */
  | { kind: 'pipeline-group'; group: string; isStable: boolean; members: GroupMember[] }
  /** The committed offset of that group has changed for the input partition `source`. */
  | { kind: 'pipeline-committed'; source: string; offset: number }
  /** An instance got a signal at `signalledNs`, and has now exited or is frozen. */
  | { kind: 'pipeline-interrupted'; instance: number; signal: InstanceSignal; signalledNs: number };
