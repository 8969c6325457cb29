/**
 * Measures admin requests: creates, describes and deletes a topic once a second (open loop).
 *
 * Within a round, each request follows the response to the one before. If the topic was certainly not
 * created, the rest of the round is skipped. Every round has its own connections: Kafka responds in order on
 * a connection, so a pending request would delay the next round.
 *
 * The topics have a single replica, so the result does not depend on the number of live brokers. More
 * replicas would also overload a machine with two cores.
 */

import type { RunClock } from '../../model/history/clock.ts';
import type { Operation } from '../../model/history/entry.ts';
import type { TopicRequests } from '../requests/topics.ts';
import { type RunningWorkload, startOpenLoop, waitAtMost } from './open-loop.ts';

interface AdminProbeOptions {
  intervalMs?: number;
  /** The maximum number of rounds at the same time; the creation of a further one is recorded as UNSENT. */
  maxInFlight?: number;
  connect(): TopicRequests;
  record(operation: Operation): void;
}

const steps = ['create', 'describe', 'delete'] as const;
export const adminTopicPrefix = 'kafka-chaos-admin-';

export function startAdminProbe(
  clock: RunClock,
  { intervalMs = 1_000, maxInFlight = 10, connect, record }: AdminProbeOptions,
): RunningWorkload {
  const idle: TopicRequests[] = [];
  const all: TopicRequests[] = [];
  let stopped = false;
  const probe = startOpenLoop(clock, {
    kind: 'administer',
    process: 'admin',
    intervalMs,
    maxInFlight,
    steps: steps.length,
    record,
    async run(round, firstNs, begin) {
      const requests = idle.pop() ?? connect();
      if (!all.includes(requests)) all.push(requests);
      let scheduledNs = firstNs;
      for (const [index, step] of steps.entries()) {
        if (stopped) break;
        const complete = begin(index, scheduledNs);
        const attempt = await requests[step](`${adminTopicPrefix}${round}`);
        complete(attempt);
        if (step === 'create' && attempt.outcome === 'fail') break;
        scheduledNs = clock.now();
      }
      idle.push(requests);
    },
  });
  return {
    async stop() {
      stopped = true;
      await probe.stop();
      await waitAtMost(1_000, Promise.allSettled(all.map((requests) => requests.close())));
    },
  };
}
