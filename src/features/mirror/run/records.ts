/** The records of the mirrored topic. Each has its id as its value. */

import { openKeyedProducer } from '../../../kafka/requests/keyed-producer.ts';
import { decodePayload, encodePayload, type Payload } from '../../../kafka/requests/payload.ts';
import { startSchedule } from '../../../kafka/workloads/schedule.ts';
import type { Access } from '../../../model/cluster/access.ts';
import type { Emit, RunClock } from '../../../model/history/clock.ts';
import { getPartition, mirrorPartitions, type Region, recordsPerSecond } from '../model.ts';

export const clientId = 'kafka-chaos-mirror';

export const encodeId = (id: number): Buffer => encodePayload(String(id));
/** @returns undefined for a record that was changed on its way */
export const readId = ({ value, corrupted }: Payload): number | undefined =>
  corrupted ? undefined : Number(value);
export const decodeId = (value: Buffer): number | undefined => readId(decodePayload(value));

export const partitionNumbers = Array.from({ length: mirrorPartitions }, (_, partition) => partition);
export const firstOffsets: ReadonlyMap<number, number> = new Map(partitionNumbers.map((each) => [each, 0]));

/** Passes items on in groups, so that the history needs no line for each record. */
export function collectInto<T>(flush: (items: T[]) => void): (item: T) => void {
  const items: T[] = [];
  return (item) => {
    if (items.push(item) === 1) queueMicrotask(() => flush(items.splice(0)));
  };
}

export interface Writer extends AsyncDisposable {
  acknowledged: ReadonlySet<number>;
  /** The first id that it has not used. */
  getNextId(): number;
  /** Sends no further record, and returns when all have an outcome. */
  stop(): Promise<void>;
}

const sendEveryMs = 100;

/** Sends each record once, with acks=all. */
export async function startWriter(
  { clock, emit }: { clock: RunClock; emit: Emit },
  { region, access, topic, firstId = 0 }: { region: Region; access: Access; topic: string; firstId?: number },
): Promise<Writer> {
  const producer = await openKeyedProducer(access, clientId, new Map([[topic, mirrorPartitions]]));
  const acknowledged = new Set<number>();
  const report = collectInto<number>((ids) => emit({ kind: 'mirror-written', region, ids }));
  const sending = new Set<Promise<unknown>>();
  let nextId = firstId;
  const send = async (id: number) => {
    const record = { topic, partition: getPartition(id), key: Buffer.from(String(id)), value: encodeId(id) };
    const { outcome } = await producer.send({ ...record, headers: {} });
    if (outcome !== 'ok') return;
    acknowledged.add(id);
    report(id);
  };
  const schedule = startSchedule(clock, {
    intervalMs: 1_000 / recordsPerSecond,
    checkEveryMs: sendEveryMs,
    onDue() {
      const sent: Promise<unknown> = send(nextId++).finally(() => sending.delete(sent));
      sending.add(sent);
    },
  });
  const stop = async () => {
    schedule.stop();
    await Promise.all(sending);
    await producer.close();
  };
  return { acknowledged, getNextId: () => nextId, stop, [Symbol.asyncDispose]: stop };
}
