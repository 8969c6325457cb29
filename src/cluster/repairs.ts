/**
 * What undoes a damage, as plain data. A cluster that kafka-chaos has not booted outlives a killed run: another process reads there what
 * it has to put right.
 */

/** What puts a node right. Only a restart registers a broker again. */
export type NodeRepair = { node: string } & (
  | { do: 'start' | 'resume' | 'register' }
  | { do: 'limit cpus'; cpus: number }
  | { do: 'uncordon'; host: string }
);

/** What puts right what Kafka stores. */
export type KafkaRepair =
  /** Without a value, the default applies. */
  | { do: 'configure'; resource: { topic: string } | 'all-brokers'; values: Record<string, string | null> }
  | { do: 'allow'; user: string; operation: 'READ' | 'WRITE' | 'ALL'; topic: string }
  | { do: 'reassign'; topic: string; partition: number; replicas: readonly number[] };

export type Repair = NodeRepair | KafkaRepair;

export interface Journal {
  /** Call it before the damage. */
  add(repair: Repair): void;
  /** Call it after the repair. */
  remove(repair: Repair): void;
}
