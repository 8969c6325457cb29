/** Converts every timestamp that comes from the engine to steady time. */

import type { JavaClients } from './abilities/java.ts';
import type { Logs, Processes } from './abilities/processes.ts';
import type { Cluster } from './cluster.ts';
import { getSteadyMs } from './steady-time.ts';
import type { TimeConverter } from './wall-clock.ts';

type IsOnEngine = (node: string) => boolean;

/** The threads of a client print their events slightly out of order. */
const disorderMs = 50;

export function withLocalTimes(cluster: Cluster, clock: TimeConverter): Cluster {
  const { engine, logs, processes, javaClients } = cluster;
  const isOnEngine = (node: string) => engine?.runs(node) ?? false;
  return {
    ...cluster,
    ...(logs && { logs: convertLogs(logs, clock, isOnEngine) }),
    ...(processes && { processes: convertProcesses(processes, clock, isOnEngine) }),
    ...(javaClients && { javaClients: convertJavaClients(javaClients, clock) }),
    engineClock: clock,
  };
}

const convertLogs = (logs: Logs, clock: TimeConverter, isOnEngine: IsOnEngine): Logs => ({
  ...logs,
  async *follow(node, signal, sinceSeconds) {
    if (!isOnEngine(node.name)) return yield* logs.follow(node, signal, sinceSeconds);
    const since = sinceSeconds && sinceSeconds + clock.getAheadMs() / 1_000;
    for await (const line of logs.follow(node, signal, since)) yield convertLogLine(line, clock);
  },
});

const convertProcesses = (processes: Processes, clock: TimeConverter, isOnEngine: IsOnEngine): Processes => ({
  ...processes,
  watch: (report, signal) =>
    processes.watch((change) => {
      const { node, atMs } = change;
      report(atMs !== undefined && isOnEngine(node) ? { ...change, atMs: clock.toSteadyMs(atMs) } : change);
    }, signal),
});

const convertJavaClients = (clients: JavaClients, clock: TimeConverter): JavaClients => ({
  ...clients,
  start(program) {
    const convertEvent = createEventConverter(clock);
    return clients.start({
      ...program,
      onLine: (line) => program.onLine(convertEvent(convertLogLine(line, clock))),
    });
  },
});

export const convertLogLine = (line: string, clock: TimeConverter): string =>
  line.replace(/^\[(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d),(\d{3})\]/, (_, seconds, fraction) => {
    const steady = new Date(clock.toSteadyMs(Date.parse(`${seconds}.${fraction}Z`)));
    return `[${steady.toISOString().slice(0, -1).replace('.', ',')}]`;
  });

/**
 * An event that seems older than the previous one shows a step back that no reading has found yet. It gets
 * the time of its arrival, because the step would otherwise look like an outage of the client.
 */
function createEventConverter(clock: TimeConverter): (line: string) => string {
  let latestMs = -Infinity;
  return (line) =>
    line.replace(/(?<=^\{"timestamp":)\d+/, (timestampMs) => {
      const steadyMs = clock.toSteadyMs(Number(timestampMs));
      latestMs = steadyMs < latestMs - disorderMs ? Math.round(getSteadyMs()) : steadyMs;
      return String(latestMs);
    });
}
