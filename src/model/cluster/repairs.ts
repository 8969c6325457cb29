/**
 * What undoes a damage, as plain data. A cluster that kafka-chaos has not booted outlives a killed run:
 * another process reads there what it has to put right.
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

/** What needs the repair, such as "node-2" or "the replicas of orders-0". */
export function nameDamaged(repair: Repair): string {
  if (repair.do === 'uncordon') return `the Kubernetes node ${repair.host}`;
  if ('node' in repair) return repair.node;
  if (repair.do === 'allow') return `the permissions of ${repair.user} for topic ${repair.topic}`;
  if (repair.do === 'reassign') return `the replicas of ${repair.topic}-${repair.partition}`;
  const { resource } = repair;
  return `the configuration of ${resource === 'all-brokers' ? 'all brokers' : `topic ${resource.topic}`}`;
}
