/** Reads the state of each partition from the output of `kafka-topics.sh --describe`. */
export interface DescribedPartition {
  topic: string;
  index: number;
  /** Broker ids, without those that a reassignment is removing. */
  replicas: string[];
  /** Empty without a leader, although Kafka then keeps the last leader in the ISR. */
  inSync: string[];
  isReassigned?: boolean;
}

const partitionLine =
  /\bTopic: *(\S+)\s+Partition: *(\d+)\s+Leader: *(\S+)\s+Replicas: *([\d,]+)\s+Isr: *([\d,]*)(?:.*\bAdding Replicas: *([\d,]+))?(?:.*\bRemoving Replicas: *([\d,]+))?/g;

/** @returns nothing for the other formats of `--topics` */
export function readDescribedPartitions(description: string): DescribedPartition[] {
  return Array.from(
    description.matchAll(partitionLine),
    ([, topic, index, leader, replicas, isr, adding, removing]) => ({
      topic: topic!,
      index: Number(index),
      replicas: removing
        ? replicas!.split(',').filter((id) => !removing.split(',').includes(id))
        : replicas!.split(','),
      inSync: Number(leader) >= 0 && isr ? isr.split(',') : [],
      ...((adding ?? removing) !== undefined && { isReassigned: true }),
    }),
  );
}
