/** Reads the state of each partition from the output of `kafka-topics.sh --describe`. */
export interface DescribedPartition {
  topic: string;
  index: number;
  /** Broker ids. */
  replicas: string[];
  /** Empty without a leader, although Kafka then keeps the last leader in the ISR. */
  inSync: string[];
}

const partitionLine =
  /\bTopic: *(\S+)\s+Partition: *(\d+)\s+Leader: *(\S+)\s+Replicas: *([\d,]+)\s+Isr: *([\d,]*)/g;

/** @returns nothing for the other formats of `--topics` */
export function readDescribedPartitions(description: string): DescribedPartition[] {
  return Array.from(description.matchAll(partitionLine), ([, topic, index, leader, replicas, isr]) => ({
    topic: topic!,
    index: Number(index),
    replicas: replicas!.split(','),
    inSync: Number(leader) >= 0 && isr ? isr.split(',') : [],
  }));
}
