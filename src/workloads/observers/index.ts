/** Starts all observers of a cluster. They only read. */
import { mkdirSync } from 'node:fs';
import type { Cluster } from '../../cluster/cluster.ts';
import type { RunClock } from '../../history/clock.ts';
import type { Event, EventBody } from '../../history/entry.ts';
import { watchBrokers } from './brokers.ts';
import { controllerObserver } from './controller.ts';
import { watchNodeLogs, watchProcesses } from './nodes.ts';
import { watchOtherTopics } from './other-topics.ts';
import { watchCommittedOffsets, watchLeadership } from './partitions.ts';
import { requestObserver } from './requests.ts';
import { watchTestMachine } from './test-machine.ts';

/**
 * Observes the cluster, a topic and a consumer group until it is disposed.
 * @param watched.requests whether to read the brokers' request log, too
 * @param watched.seeded topics of the user that the method will create
 * @param logFolder gets one log file for each node
 */
export function startObservers(
  cluster: Cluster,
  watched: { topic: string; group: string | undefined; requests: boolean; seeded?: readonly string[] },
  logFolder: string,
  clock: RunClock,
  emit: (event: Event) => void,
): AsyncDisposable {
  const end = new AbortController();
  mkdirSync(logFolder, { recursive: true });
  watchTestMachine(clock, emit, end.signal);
  const { access } = cluster;
  const controller = controllerObserver(cluster, clock, emit);
  const requests = watched.requests ? requestObserver(cluster, clock, emit) : undefined;
  const readLine = (node: string, line: string) => {
    controller.readLogLine(node, line);
    requests?.readLogLine(node, line);
  };
  const { topic, group, seeded = [] } = watched;
  let changes = 0;
  const emitChange = (body: EventBody) => {
    changes++;
    emit({ type: 'event', timeNs: clock.now(), ...body });
  };
  const others = { topic, seeded, ...(cluster.watched && { countChanges: () => changes }) };
  const watching = Object.entries({
    'partition leaders': cluster.watched
      ? watchBrokers(access, cluster.watched, emitChange, end.signal)
      : watchLeadership(access, topic, clock, emit, end.signal),
    processes: watchProcesses(cluster, clock, emit, end.signal),
    'node logs': watchNodeLogs(cluster, logFolder, clock, emit, readLine, end.signal),
    'the controller': controller.watch(end.signal),
    'other topics': watchOtherTopics(cluster, others, clock, emit, end.signal),
    ...(requests && { 'the request log': requests.watch(end.signal) }),
    ...(group !== undefined && {
      'committed offsets': watchCommittedOffsets(access, { topic, group }, clock, emit, end.signal),
    }),
  }).map(([subject, observer]) =>
    // Observers are awaited only at the end. An unhandled rejection would end the process before.
    observer.catch((error: Error) => {
      if (end.signal.aborted) return;
      const what = `the observer of ${subject} failed: ${error.message}`;
      emit({ type: 'event', timeNs: clock.now(), kind: 'trouble', what });
    }),
  );
  return {
    async [Symbol.asyncDispose]() {
      end.abort();
      await Promise.all(watching);
    },
  };
}
