import { createWriteStream } from 'node:fs';
import { join } from 'node:path';
import { maskText } from '../../../base/secrets/mask-text.ts';
import { type Cluster, isExisting } from '../../../model/cluster/cluster.ts';
import { findLogGap, type LineCounts } from '../../../model/cluster/logged-errors.ts';
import type { Node } from '../../../model/cluster/topology.ts';
import type { RunClock } from '../../../model/history/clock.ts';
import type { Event, NodeLogSign } from '../../../model/history/entry.ts';
import { observeErrors } from './node-errors.ts';
import { type Observation, pause } from './observation.ts';
import { isRequestLine } from './requests.ts';
import { trackSessions } from './sessions.ts';

/**
 * Emits an event for every running node, and then whenever a process exits or starts, until `signal` aborts.
 */
export async function observeProcesses(
  { processes }: Cluster,
  { clock, emit, signal }: Observation,
): Promise<void> {
  await processes?.watch(({ atMs, ...change }) => {
    const timeNs = atMs === undefined ? clock.now() : clock.at(atMs);
    // The change may be from before the run.
    if (timeNs < 0) return;
    emit({ kind: 'process', ...change }, timeNs);
  }, signal);
}

/** Log lines that become events, in Kafka 3.x and 4.x and ZooKeeper 3.8. */
const logPatterns: readonly [NodeLogSign, RegExp][] = [
  ['fenced', /Fencing broker \d+/],
  ['session-expired', /Expiring session 0x/],
  ['shutdown-began', /(Beginning|Starting) controlled shutdown/],
  [
    'shutdown-approved',
    /asked us to exit controlled shutdown|Controlled shutdown (succeeded|request returned successfully)/,
  ],
  // A KRaft controller refuses a new process as long as the session of the old one lasts.
  ['registration-refused', /Unable to register broker \d+ .* DUPLICATE_BROKER_REGISTRATION/],
  ['registered', /Successfully registered broker \d+/],
  ['isr-shrunk', /Shrinking ISR from/],
  ['controller-elected', /Becoming the active controller at epoch|successfully elected as the controller/],
  // A ZooKeeper server leaves the ensemble, or has joined it and is synchronised.
  ['ensemble-left', /Peer state changed: looking \(/],
  ['ensemble-joined', /Peer state changed: (leading|following) - broadcast/],
  // Each in the words of the classic group protocol, and of the new one with share groups.
  ['rebalance-began', /Preparing to rebalance group \S+| joins the (consumer|share) group using/],
  ['member-expired', /Member \S+ in group \S+ has failed|fenced from the group because the member session/],
  ['group-stable', /Stabilized group \S+ generation|Computed a new target assignment/],
  ['leader-started', /^\[[^\]]*\] INFO .*Leader .* starts at leader epoch/],
];

const restartPollMs = 200;
/** Synchronized clocks differ by much less. */
const clockToleranceMs = 500;

/**
 * Follows the logs of all nodes until `signal` aborts. Writes a file for each node to `folder`, and emits
 * events for errors and for lines about recovery, with the time of the line. At the end, it emits what the
 * logs of an existing cluster could not show.
 * @param onLine gets every line, including those from before the run
 */
export async function observeNodeLogs(
  cluster: Cluster,
  folder: string,
  onLine: (node: string, line: string) => void,
  { clock, emit, signal }: Observation,
): Promise<void> {
  const { logs, before } = cluster;
  const isRunning = async (node: Node) =>
    cluster.isMember(node) &&
    ((await cluster.processes?.state(node).catch(() => undefined))?.running ?? true);
  let isClockWrong = false;
  const checkClock = ({ name }: Node, timeNs: number) => {
    const earlyMs = (timeNs - clock.now()) / 1e6;
    if (isClockWrong || earlyMs <= clockToleranceMs) return;
    isClockWrong = true;
    const what = `a log line of ${name} arrived ${(earlyMs / 1_000).toFixed(1)} s before its timestamp; synchronize the clocks`;
    emit({ kind: 'trouble', ofMethod: true, task: 'environment', what });
  };
  const sessions = trackSessions();
  /** The boot of a new cluster belongs to its first run. What the JVM prints itself has no time. */
  const findErrorTimeNs = (line: string, previousNs: number): number | undefined => {
    const timeNs = readLogTimeNs(line, clock) ?? (previousNs < 0 ? previousNs : clock.now());
    return timeNs >= 0 || (before === undefined && !isExisting(cluster)) ? Math.max(0, timeNs) : undefined;
  };
  const observeLog = async (node: Node, counts: LineCounts) => {
    if (logs === undefined) return;
    let isOfRun = before === undefined;
    let lastTimedLine = '';
    const file = createWriteStream(join(folder, `${node.name}.log`));
    // If the log cannot be written, the run continues without it.
    file.on('error', () => {});
    const handleLine = (line: string) => {
      isOfRun ||= line.startsWith('[') && line.slice(1, 20) >= before!.endedAt.toISOString().slice(0, 19);
      // Thousands of lines a minute, which reports do not need.
      if (isOfRun && !isRequestLine(line)) file.write(`${maskText(line)}\n`);
      onLine(node.name, line);
      const event = sessions.attribute(node, line, toLogEvent(node.name, line, clock));
      if (line.startsWith('[')) lastTimedLine = line;
      if (event === undefined) return;
      checkClock(node, event.timeNs);
      emit(event, event.timeNs);
    };
    let sinceSeconds = 0;
    try {
      while (!signal.aborted) {
        // Some nodes join later.
        if (await isRunning(node)) {
          try {
            using errors = observeErrors(
              node.name,
              emit,
              (line) => findErrorTimeNs(line, readLogTimeNs(lastTimedLine, clock) ?? 0),
              counts,
            );
            for await (const line of logs.follow(node, signal, sinceSeconds)) {
              errors.addLine(line);
              handleLine(line);
            }
            // The process has exited. Skip its lines after a restart.
            sinceSeconds = Date.now() / 1000;
          } catch {
            // The node was removed meanwhile: try again.
          }
        }
        await pause(restartPollMs, signal);
      }
    } finally {
      file.end();
    }
  };
  const observeNode = async (node: Node): Promise<void> => {
    const counts = { records: 0, ofCleaner: 0, unknown: 0 };
    await observeLog(node, counts);
    // Booted nodes have the logging configuration of kafka-chaos, which shows everything.
    const gap = isExisting(cluster) ? findLogGap(counts, node.roles.includes('broker')) : undefined;
    if (gap !== undefined) emit({ kind: 'log-gap', node: node.name, gap });
  };
  await Promise.all(cluster.topology.nodes.map(observeNode));
}

/** @returns undefined for lines without a known pattern, and for lines from before the run */
export function toLogEvent(node: string, line: string, clock: RunClock): Event | undefined {
  const match = logPatterns.find(([, pattern]) => pattern.test(line));
  if (match === undefined) return undefined;
  const timeNs = readLogTimeNs(line, clock) ?? -1;
  return timeNs < 0 ? undefined : { type: 'event', timeNs, kind: 'node-log', node, what: match[0], line };
}

/** @returns undefined for a line that continues an earlier one */
export function readLogTimeNs(line: string, clock: RunClock): number | undefined {
  const time = /^\[(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d),(\d{3})\]/.exec(line);
  return time === null ? undefined : clock.at(Date.parse(`${time[1]}.${time[2]}Z`));
}
