/**
 * The relay is the topic between an HTTP API and its worker. It shows which of the two lost an input, and
 * faults can write to it.
 */

import { crc32 } from 'node:zlib';
import { namePartition } from '../../../model/cluster/partitions.ts';
import type { Emit } from '../../../model/history/clock.ts';
import type { RecordFormat, ServiceRecord } from './records.ts';
import { type ServiceTopic, toServiceRecord } from './topics.ts';

interface StoredInput {
  number: number;
  record: ServiceRecord;
  partition: number;
  offset: number;
}

/** The first copy of each input in a topic. */
export async function readInputs(topic: ServiceTopic, format: RecordFormat): Promise<StoredInput[]> {
  const found = new Map<number, StoredInput>();
  await topic.read('read_committed', (raw, partition) => {
    const record = toServiceRecord(raw);
    for (const number of format.findInCopy(record))
      if (!found.has(number)) found.set(number, { number, record, partition, offset: raw.offset });
  });
  return [...found.values()];
}

/**
 * @param consumed the topics that the service reads
 * @returns undefined unless exactly one of them has inputs
 */
export async function findRelay(
  consumed: readonly ServiceTopic[],
  format: RecordFormat,
): Promise<ServiceTopic | undefined> {
  const found: ServiceTopic[] = [];
  for (const topic of consumed) if ((await readInputs(topic, format)).length > 0) found.push(topic);
  return found.length === 1 ? found[0] : undefined;
}

export async function recordRelay(relay: ServiceTopic, format: RecordFormat, emit: Emit): Promise<void> {
  for (const { number, record, partition, offset } of await readInputs(relay, format)) {
    const source = namePartition(relay.name, partition);
    emit({ kind: 'input-relayed', number, source, offset, key: crc32(record.key) });
  }
}
