import { needsAllReplicas } from '../../model/cluster/min-isr.ts';
import type { Availability } from '../../model/history/measures/windows.ts';
import type { MeasuredRun, Run } from '../formats/run-json.ts';
import { listReplicatedTopics } from './fragile-topics.ts';

export interface Unavailable {
  kind: 'writes' | 'reads' | 'admin' | 'topic';
  topic?: string;
}

/** A shorter outage can coincide with the healing by chance. */
const lastingMs = 10_000;

/**
 * What Kafka did not restore by itself. In production, such an outage lasts until somebody repairs the
 * failure.
 */
export function listUnavailableUntilHealed(run: MeasuredRun): Unavailable[] {
  const healingMs = run.phases.find(({ name }) => name === 'healing')?.atMs;
  if (healingMs === undefined) return [];
  const wasDown = (activity: Availability | null): boolean =>
    (activity?.partitions ?? [])
      .flatMap(({ windows }) => windows)
      .some(({ fromMs, toMs }) => fromMs < healingMs - lastingMs && healingMs < (toMs ?? Infinity));
  const activities = { writes: run.produce, reads: run.consume, admin: run.admin };
  return [
    ...(['writes', 'reads', 'admin'] as const).flatMap((kind) => (wasDown(activities[kind]) ? { kind } : [])),
    ...listReplicatedTopics(run).flatMap(({ topic, untilHealed }) =>
      untilHealed ? { kind: 'topic' as const, topic } : [],
    ),
  ];
}

export type Shortage =
  | { of: 'voters' | 'brokers'; lost: number; all: number }
  | { of: 'replicas'; replicationFactor: number; minIsr: number };

/**
 * What the cluster had too few of to recover by itself.
 * @param lostNodes by default, those of the first fault
 */
export function findShortage(
  run: Pick<Run, 'mode' | 'cluster' | 'faults' | 'workload'>,
  lostNodes: readonly string[] = run.faults[0]?.nodes ?? [],
): Shortage | undefined {
  const { mode, cluster, workload } = run;
  const count = (role: string): { lost: number; all: number } => {
    const nodes = cluster.nodes.filter(({ roles }) => roles.includes(role));
    return { lost: nodes.filter(({ name }) => lostNodes.includes(name)).length, all: nodes.length };
  };
  const [voters, brokers] = [count(mode === 'zk' ? 'zookeeper' : 'controller'), count('broker')];
  if (voters.lost > 0 && 2 * voters.lost >= voters.all) return { of: 'voters', ...voters };
  const { replicationFactor = Infinity, minIsr = 0 } = workload;
  if (needsAllReplicas({ replicationFactor, minIsr })) return { of: 'replicas', replicationFactor, minIsr };
  return brokers.lost > 1 ? { of: 'brokers', ...brokers } : undefined;
}

/** Without a quorum, nobody detects a failure or elects a leader, and the metadata shows no trouble. */
export const hasLostQuorum = (run: Parameters<typeof findShortage>[0]): boolean =>
  findShortage(run)?.of === 'voters';
