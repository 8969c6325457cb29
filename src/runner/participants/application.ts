/**
 * An application: one client with the library's own retries writes to all partitions, and another one reads
 * in a consumer group. It shows what users of the library notice during a fault.
 */
import { join } from 'node:path';
import type { ClientLibrary, WriteOptions } from '../../kafka/clients/library.ts';
import { toOwnNames } from '../../kafka/clients/library-settings.ts';
import { readLoggedWaits } from '../../kafka/clients/logged-waits.ts';
import { nameGroup, type RunningGroup, startGroup } from '../../kafka/workloads/consumer.ts';
import { openLogFile } from '../../kafka/workloads/log-file.ts';
import type { RunningWorkload } from '../../kafka/workloads/open-loop.ts';
import { type ProbeOptions, startProbe } from '../../kafka/workloads/probe.ts';
import { createEmit, type RunClock } from '../../model/history/clock.ts';
import type { Entry } from '../../model/history/entry.ts';

export interface ApplicationOptions
  extends Omit<
      WriteOptions,
      'name' | 'clientId' | 'log' | 'onCrash' | 'clock' | 'record' | 'drive' | 'settings'
    >,
    Pick<ProbeOptions, 'brokerAt' | 'isIdle'> {
  library: ClientLibrary;
  settings: Record<'producer' | 'consumer', WriteOptions['settings']>;
  readUncommitted: boolean;
  /** The group that every run has. */
  groupOfRun: string;
  /** For what the client logs. */
  logFolder: string;
  record(entry: Entry): void;
  signal: AbortSignal;
}

export async function startWriter(clock: RunClock, options: ApplicationOptions): Promise<RunningWorkload> {
  const { library, settings, record } = options;
  const { name } = library;
  const log = openClientLog(clock, options, 'writes');
  const writer = await library.write!({
    ...options,
    name,
    clock,
    clientId: clientIdOf(name),
    settings: toOwnNames(library, settings.producer),
    log: log.write,
    onCrash: log.onCrash,
    onDifference: log.onDifference,
    // Applications do not stop sending while responses are missing.
    drive: (producer) => startProbe(clock, { ...options, name, record, producer, maxInFlight: Infinity }),
  });
  return {
    async stop() {
      await writer.stop();
      log.close();
    },
  };
}

export async function startReader(clock: RunClock, options: ApplicationOptions): Promise<RunningGroup> {
  const { library, settings, record, signal } = options;
  const { name } = library;
  const log = openClientLog(clock, options, 'reads');
  const groupId = nameGroup(name, options.groupOfRun);
  return await startGroup(clock, {
    kind: 'deliver',
    process: name,
    groupId,
    record,
    signal,
    open: (reports, limit) =>
      library.read!({
        ...options,
        ...reports,
        groupId,
        clientId: clientIdOf(name),
        signal: limit,
        log: log.write,
        onCrash: log.onCrash,
        onDifference: log.onDifference,
        settings: toOwnNames(library, settings.consumer),
      }),
  });
}

/**
 * The log of a client. It records an event when the client logs that a broker did not answer in time, and
 * when it crashes.
 */
function openClientLog(
  clock: RunClock,
  { library, logFolder, record }: ApplicationOptions,
  does: 'writes' | 'reads',
) {
  const role = does === 'writes' ? 'producer' : 'consumer';
  const log = openLogFile(join(logFolder, `${library.name}-${role}.log`));
  const emit = createEmit(clock, record);
  const write = (line: string) => {
    log.write(line);
    if (library.timeoutInLog?.test(line)) emit({ kind: 'request-timeout', client: library.name, does });
    if (!library.isProgram) return;
    for (const wait of readLoggedWaits(line)) emit({ kind: 'app-wait', client: library.name, does, ...wait });
  };
  const onCrash = (error: Error): void => {
    log.write(error.stack ?? String(error));
    emit({ kind: 'note', what: `the ${library.name} ${role} threw an uncaught ${error}`, isCrash: true });
  };
  const onDifference = (difference: string): void => {
    emit({ kind: 'note', what: `the ${library.name} ${role} ${difference}`, qualifiesFault: true });
  };
  return { write, onCrash, onDifference, close: log.close };
}

const clientIdOf = (name: string) => `kafka-chaos-${name}`;
