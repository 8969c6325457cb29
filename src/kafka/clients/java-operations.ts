/**
 * An application over Kafka's own Java client: turns the output of VerifiableProducer into operations.
 *
 * VerifiableProducer prints when a record was acknowledged or failed, in ms of the system clock, but not when
 * it was sent. It sends two records at once, and then one per period; after a delay (`max.block.ms`) it
 * catches up. So `scheduledNs` follows this rhythm from the reported start, and latency counts from there.
 * The real start was slightly earlier, and checkers need a time that is certainly not too late: `invokedNs`
 * follows the same rhythm from before the producer existed.
 */
import type { RunClock } from '../../model/history/clock.ts';
import type { Operation } from '../../model/history/entry.ts';
import { type Attempt, unanswered } from '../requests/attempt.ts';
import { type JavaWorkload, parseJavaPayload } from '../requests/payload.ts';
import type { ClientLine } from './verifiable-lines.ts';

/** Turns the producer's output into operations. @param options.cycle the partitions by key */
export function javaOperations(
  clock: RunClock,
  options: {
    name: JavaWorkload;
    perSecond: number;
    cycle: readonly number[];
    record(operation: Operation): void;
  },
) {
  const { name, perSecond, cycle, record } = options;
  const periodNs = 1e9 / perSecond;
  const answered = new Set<number>();
  const createdNs = clock.now();
  let startedNs = createdNs;
  let highest = -1;
  let sent: number | undefined;

  const complete = (number: number, completedNs: number, attempt: Omit<Attempt, 'server'>) => {
    const partition = cycle[number % cycle.length]!;
    const sinceStartNs = Math.max(0, number - 1) * periodNs;
    const scheduledNs = Math.min(startedNs + sinceStartNs, completedNs);
    record({
      type: 'operation',
      kind: 'produce',
      process: `${name}-${partition}`,
      partition,
      scheduledNs,
      invokedNs: Math.min(createdNs + sinceStartNs, scheduledNs),
      completedNs,
      value: `${name}/${number}`,
      ...attempt,
    });
  };

  return {
    handle(line: ClientLine) {
      switch (line.name) {
        case 'startup_complete':
          startedNs = clock.at(line.systemMs);
          break;
        case 'tool_data':
          sent = line.sent;
          break;
        case 'sent': {
          const number = parseJavaPayload(line.value)?.number;
          if (number === undefined) return;
          answered.add(number);
          highest = Math.max(highest, number);
          complete(number, clock.at(line.systemMs), line.attempt);
        }
      }
    },
    /**
     * Records pending records as UNANSWERED. A killed producer does not print how many records it sent; then
     * this counts all that it can have sent by now.
     */
    giveUp() {
      const nowNs = clock.now();
      const atMost = Math.max(highest + 1, Math.ceil((nowNs - startedNs) / periodNs) + 2);
      for (let number = 0; number < (sent ?? atMost); number++) {
        if (answered.has(number)) continue;
        complete(number, nowNs, unanswered);
      }
    },
  };
}
