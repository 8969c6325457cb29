/**
 * What `check` costs for a watch of one day: `npm run bench -- long-watch 1 [OTHER_CHECKOUT] [HOURS]`. The
 * history is a recorded watch, in which two quiet seconds are repeated.
 */

import { createWriteStream, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import type { Entry, Event, Operation } from '../../src/model/history/entry.ts';
import { readWatchLines } from '../corpus/watches.ts';
import { measureInTurn } from './in-turn.ts';

const allowedMegabytes = 500;
const recording = 'S1';
const quiet = { fromNs: 5e9, lengthNs: 2e9 };
/** These are the values of the recording. */
const [partitions, brokers, intervalNs] = [[0, 1, 2], [1, 2, 3], 1e8];
/** A faster final read needs more memory, because entries wait two seconds to be sorted. */
const readEveryNs = 10_000;

export async function benchLongWatch(repeats: number, otherCheckout?: string, hours = 24): Promise<boolean> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kafka-chaos-bench-'));
  await writeLongWatch(folder.path, hours);
  const turns = { repeats, otherCheckout, cwd: folder.path };
  const { own } = measureInTurn(`check of a watch of ${hours} hours`, ['check', '.'], turns);
  console.log(`allowed: ${allowedMegabytes} MB`);
  return own.megabytes <= allowedMegabytes;
}

async function writeLongWatch(folder: string, hours: number): Promise<void> {
  const [header, ...lines] = readWatchLines(recording);
  const events = lines.map((line): Entry => JSON.parse(line)).filter((entry) => entry.type === 'event');
  function* toText(): Generator<string> {
    let text = `${header}\n`;
    for (const entry of addOperations(repeatQuietSeconds(events, hours * 3_600e9))) {
      text += `${JSON.stringify(entry)}\n`;
      if (text.length < 1e6) continue;
      yield text;
      text = '';
    }
    yield text;
  }
  await pipeline(toText, createGzip({ level: 1 }), createWriteStream(join(folder, 'history.ndjson.gz')));
}

function* repeatQuietSeconds(events: readonly Event[], addedNs: number): Generator<Event> {
  const { fromNs, lengthNs } = quiet;
  const copies = Math.round(addedNs / lengthNs);
  const repeated = events
    .filter(({ timeNs }) => timeNs >= fromNs && timeNs < fromNs + lengthNs)
    .map(dropChanges);
  yield* events.filter(({ timeNs }) => timeNs < fromNs);
  for (let copy = 0; copy < copies; copy++) yield* repeated.map((event) => delay(event, copy * lengthNs));
  yield* events.filter(({ timeNs }) => timeNs >= fromNs).map((event) => delay(event, copies * lengthNs));
}

/** Repeated offsets would look like truncated logs. */
function dropChanges(event: Event): Event {
  const changes = Object.entries(event).filter(([, value]) => value?.removed !== undefined);
  return { ...event, ...Object.fromEntries(changes.map(([name]) => [name, { set: [], removed: [] }])) };
}

function delay(event: Event, byNs: number): Event {
  const times = Object.entries(event).filter(([name, value]) => name.endsWith('Ns') && value !== null);
  return { ...event, ...Object.fromEntries(times.map(([name, value]) => [name, value + byNs])) };
}

/** Adds a probe without errors, its consumer, and the final read of all replicas. */
function* addOperations(events: Iterable<Event>): Generator<Entry> {
  let written = 0;
  let nextNs = Infinity;
  let readForNs = 0;
  for (const event of events) {
    for (; nextNs < event.timeNs; nextNs += intervalNs) yield* probe(written++, nextNs);
    if (event.kind === 'committed') yield { ...event, offset: written };
    else yield readForNs > 0 ? delay(event, readForNs) : event;
    if (event.kind !== 'phase') continue;
    if (event.name === 'warm-up') nextNs = event.timeNs;
    if (event.name === 'catch-up') nextNs = Infinity;
    if (event.name !== 'final-read') continue;
    for (const broker of [undefined, ...brokers]) {
      for (const partition of partitions) {
        for (let offset = 0; offset < written; offset++) {
          readForNs += readEveryNs;
          const read = createOperation(partition, offset, event.timeNs + readForNs, 0);
          yield broker === undefined
            ? { ...read, kind: 'read', process: 'final-reader', leaderEpoch: 0 }
            : { ...read, kind: 'replica-read', process: `replica-${broker}`, leaderEpoch: 0, broker };
        }
      }
    }
  }
}

function* probe(offset: number, atNs: number): Generator<Operation> {
  for (const partition of partitions) {
    const write = { ...createOperation(partition, offset, atNs, 3e6), broker: brokers[partition]! };
    yield write;
    yield { ...write, kind: 'fetch', process: `reader-${partition}`, value: `reader-${partition}/${offset}` };
    yield { ...createOperation(partition, offset, atNs + 5e6, 0), kind: 'consume', process: 'consumer' };
  }
}

const createOperation = (partition: number, offset: number, atNs: number, tookNs: number): Operation => ({
  type: 'operation',
  kind: 'produce',
  process: `probe-${partition}`,
  partition,
  scheduledNs: atNs,
  invokedNs: atNs,
  completedNs: atNs + tookNs,
  value: `probe-${partition}/${offset}`,
  outcome: 'ok',
  offset,
});
