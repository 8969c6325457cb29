/**
 * An application: one client with the library's own retries writes to all partitions, and another one reads in a consumer group. It
 * shows what users of the library notice during a fault.
 */
import { join } from 'node:path';
import type { ClientLibrary, WriteOptions } from '../clients/library.ts';
import { toOwnNames } from '../clients/library-settings.ts';
import type { RunClock } from '../history/clock.ts';
import type { Entry } from '../history/entry.ts';
import { nameGroup, type RunningGroup, startGroup } from './consumer.ts';
import { openLogFile } from './log-file.ts';
import type { RunningWorkload } from './open-loop.ts';
import { type ProbeOptions, startProbe } from './probe.ts';

export interface ApplicationOptions
  extends Omit<WriteOptions, 'name' | 'clientId' | 'log' | 'clock' | 'record' | 'drive' | 'settings'>,
    Pick<ProbeOptions, 'brokerAt'> {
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
  const { library, settings, logFolder, record } = options;
  const { name } = library;
  const log = openLogFile(join(logFolder, `${name}-producer.log`));
  const write = reportTimeouts(clock, { library, does: 'writes', record }, log.write);
  const writer = await library.write!({
    ...options,
    name,
    clock,
    clientId: clientIdOf(name),
    settings: toOwnNames(library, settings.producer),
    log: write,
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
  const { library, settings, logFolder, record, signal } = options;
  const { name } = library;
  const log = openLogFile(join(logFolder, `${name}-consumer.log`));
  const write = reportTimeouts(clock, { library, does: 'reads', record }, log.write);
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
        log: write,
        settings: toOwnNames(library, settings.consumer),
      }),
  });
}

/** Records an event when the client logs that a broker did not answer in time. */
function reportTimeouts(
  clock: RunClock,
  { library, does, record }: { library: ClientLibrary; does: 'writes' | 'reads'; record(entry: Entry): void },
  write: (line: string) => void,
): (line: string) => void {
  return (line) => {
    write(line);
    if (library.timeoutInLog?.test(line) !== true) return;
    record({ type: 'event', timeNs: clock.now(), kind: 'request-timeout', client: library.name, does });
  };
}

const clientIdOf = (name: string) => `kafka-chaos-${name}`;
