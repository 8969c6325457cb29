/**
 * A cluster of which kafka-chaos knows only an address. Others use it and change it, so it gets few requests,
 * and its brokers come and go.
 */

export interface BrokerAddress {
  id: number;
  server: string;
}

export interface Watched {
  /** The topic of the run, which exists already. */
  topic: string;
  group: string;
  /** By partition, the offset at which the records of this run begin. Empty for a new topic. */
  firstOffsets: ReadonlyMap<number, number>;
  /** The probe begins with this interval, in ms. */
  firstIntervalMs: number;
  /** The brokers at the start. */
  brokers: readonly BrokerAddress[];
  /** Adds new addresses to the bootstrap servers of the cluster's access. */
  learn(brokers: readonly BrokerAddress[]): void;
  brokerAt(server: string): number | undefined;
  /** What is worse than at the start, as phrases such as "broker-3 has not come back". */
  findProblems(): Promise<string[]>;
}

export const nameBroker = (id: number): string => `broker-${id}`;
