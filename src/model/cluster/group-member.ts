export interface GroupMember {
  /** The member id. It changes when an instance restarts, or when the group has removed the member. */
  id: string;
  /** The `group.instance.id` of a static member, and otherwise the member id. */
  name: string;
  /** Such as `orders-0`. Older brokers report none during a rebalance. */
  partitions: string[];
}
