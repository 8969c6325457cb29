/** Talks to the load generators (program.ts), and adds up their totals. */

import { extname, join } from 'node:path';
import { sum } from 'd3-array';
import { launch } from '../../../base/launch.ts';
import { waitUntil } from '../../../base/promises.ts';
import { connectProcess, type RemoteProgram } from '../../../base/remote-program.ts';
import { version } from '../../../base/version.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { BudgetUsage } from '../../../model/cluster/budget.ts';
import type { LoadTotals } from '../events.ts';
import { addErrors } from '../measure/samples.ts';
import type { LoadTask, Notice, Order } from './messages.ts';

const program = join(import.meta.dirname, `program${extname(import.meta.filename)}`);
const heartbeatMs = 2_000;
const longestSilenceMs = 30_000;
const graceMs = 5_000;

export const spawnGenerator = (): RemoteProgram => connectProcess(launch([process.execPath, program]), 0);

interface Listener {
  /** Called once a second after `run`, and for the last time when the generators are disposed. */
  onTotals(totals: LoadTotals): void;
  /** Called for each generator when it ends. */
  onUsage?(usage: BudgetUsage): void;
  /** A generator has ended by itself, or has stopped reporting. */
  onFailure(what: string): void;
}

/** Divides the partitions among the programs. They begin to fill the topic at once. */
export function driveGenerators(
  programs: readonly RemoteProgram[],
  { tokenLogin, ...access }: Access,
  task: Omit<LoadTask, 'access' | 'tokenExtensions' | 'ownPartitions' | 'version'>,
  { onTotals, onUsage, onFailure }: Listener,
) {
  const send = (to: readonly RemoteProgram[], order: Order) => {
    for (const each of to) each.send(JSON.stringify(order));
  };
  const filling = programs.map(() => ({ bytes: 0, isDone: false }));
  const waiting = programs.map((): LoadTotals[] => []);
  const silentMs = programs.map(() => 0);
  let stopping: Promise<void> | undefined;

  const handle = async (index: number, notice: Notice) => {
    silentMs[index] = 0;
    if (notice.is === 'filling') filling[index] = notice;
    else if (notice.is === 'usage') onUsage?.(notice.usage);
    else if (notice.is === 'totals') {
      waiting[index]!.push(notice.totals);
      if (waiting.every(({ length }) => length > 0)) onTotals(addTotals(waiting.map((own) => own.shift()!)));
    } else
      send([programs[index]!], { do: 'use-token', token: await tokenLogin!.getToken().catch(() => null) });
  };
  const partitions = Array.from({ length: task.partitions }, (_, partition) => partition);
  for (const [index, each] of programs.entries()) {
    // A process that is killed can leave half a line.
    each.onLine((line) => line.endsWith('}') && handle(index, JSON.parse(line)));
    void each.ended.then(
      (lastError) => stopping ?? onFailure(`the load generator has exited${lastError && `: ${lastError}`}`),
    );
    const ownPartitions = partitions.filter((partition) => partition % programs.length === index);
    send([each], {
      do: 'fill',
      task: { ...task, version, access, ownPartitions, tokenExtensions: tokenLogin?.extensions },
    });
  }
  const heartbeat = setInterval(() => {
    send(programs, { do: 'continue' });
    for (const index of programs.keys()) silentMs[index]! += heartbeatMs;
    if (Math.max(...silentMs) > longestSilenceMs)
      onFailure(`a load generator has not reported for ${longestSilenceMs / 1_000} s`);
  }, heartbeatMs);

  const stop = async () => {
    clearInterval(heartbeat);
    send(programs, { do: 'end' });
    await waitUntil(async () => programs.every((each) => each.hasEnded()), { atMostMs: graceMs });
    await Promise.all(programs.map((each) => each.end()));
    // One generator can have reported once more than the others.
    const rest = waiting.flat();
    if (rest.length > 0) onTotals({ ...addTotals(rest), forMs: 0 });
  };
  return {
    /** How much of `dataBytes` has been written. */
    getFilledBytes: (): number => sum(filling.map(({ bytes }) => bytes)),
    isFilled: (): boolean => filling.every(({ isDone }) => isDone),
    /** Starts to write and read at the requested rate. */
    run: (): void => send(programs, { do: 'run' }),
    [Symbol.asyncDispose]: () => (stopping ??= stop()),
  };
}

function addTotals(all: readonly LoadTotals[]): LoadTotals {
  const list = (field: Exclude<keyof LoadTotals, 'latencies' | 'errors'>) => all.map((each) => each[field]);
  return {
    forMs: Math.round(sum(list('forMs')) / all.length),
    writtenBytes: sum(list('writtenBytes')),
    lostRecords: sum(list('lostRecords')),
    latencies: all.flatMap(({ latencies }) => latencies),
    errors: addErrors(all),
    backlogBytes: sum(list('backlogBytes')),
    waitMs: Math.max(...list('waitMs')),
    silentMs: Math.max(...list('silentMs')),
    lagBytes: sum(list('lagBytes')),
    generatorBusy: Math.max(...list('generatorBusy')),
  };
}
