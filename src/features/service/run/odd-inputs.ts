/** Inputs that faults write to the topic that a service reads. An HTTP API in front of it would stop them. */

import { unlessAborted } from '../../../base/promises.ts';
import { readCleanupPolicy } from '../../../kafka/requests/configuration.ts';
import { openKeyedProducer } from '../../../kafka/requests/keyed-producer.ts';
import { namePartition } from '../../../model/cluster/partitions.ts';
import type { OddRecordKind } from '../odd-records.ts';
import type { ServiceRecord } from './records.ts';
import { readInputs } from './relay.ts';
import type { OddInput } from './service-control.ts';
import type { ServiceTopic } from './topics.ts';
import type { WarmService } from './warm-service.ts';

/** A missing key or value is null in Kafka, which is not the same as an empty one. */
type OddRecord = Pick<ServiceRecord, 'headers'> & Partial<ServiceRecord>;

/** The magic byte of a schema registry, and the highest id. */
const unknownSchema = Buffer.of(0, 0x7f, 0xff, 0xff, 0xff);

/** @returns undefined if the topic is unknown, or if Kafka has not acknowledged the record */
export async function sendOddInput(
  oddity: OddRecordKind,
  service: WarmService,
): Promise<OddInput | undefined> {
  const { currentRun, format, inputs, pending } = service;
  const [topic] = service.read;
  if (topic === undefined) return undefined;
  const judged = new Set(pending.listAcknowledged());
  const model = (await readInputs(topic, format)).findLast(({ number }) => judged.has(number));
  if (model === undefined) return undefined;

  const number = oddity === 'repeated' ? model.number : inputs.takeNumber();
  const own = isWrittenByUs(topic, service) ? format.createApart(number) : undefined;
  const invalid = format.createInvalid(number, own ?? model.record);
  // A service may delete or overwrite the results of a key that has a record without a value.
  const isKeyFree = own ? own.hasSpareKey : !invalid.key.equals(model.record.key);
  const apart = { headers: invalid.headers, ...(isKeyFree && { key: invalid.key }) };
  const records: Record<OddRecordKind, OddRecord> = {
    invalid,
    repeated: model.record,
    tombstone: apart,
    'empty-value': { ...apart, value: Buffer.of() },
    'empty-object': { ...apart, value: Buffer.from('{}') },
    'unknown-schema': { ...apart, value: Buffer.concat([unknownSchema, invalid.value]) },
    keyless: { headers: invalid.headers, ...(own && { value: own.value }) },
  };
  const obstacle = await findObstacle(oddity, records[oddity], topic, service);
  if (obstacle !== undefined) return { obstacle };
  // The copy can follow a later input of its key, and is then the right last value.
  if (format.results === 'last-per-key') service.outputs.translation!.excuse(number);
  const canPrecede = own !== undefined && oddity !== 'repeated' && !inputs.isPaused();
  const { partition, offset } = canPrecede
    ? await writeBeforeInput(topic, records[oddity], service)
    : {
        partition: model.partition,
        offset: (await writeTo(topic, [model.partition], records[oddity], service))[0],
      };
  if (offset === undefined) return undefined;
  const source = namePartition(topic.name, partition);
  currentRun.emit({ kind: 'odd-input', oddity, number, source, offset });
  return { id: format.fill('{id}', number), source, offset };
}

/** Writes a valid record that need not come out to each partition that the service reads. */
export async function writeUnjudged(service: WarmService): Promise<void> {
  const { format, inputs } = service;
  for (const topic of service.read) {
    const record = isWrittenByUs(topic, service)
      ? format.createApart(inputs.takeNumber())
      : (await readInputs(topic, format)).at(-1)?.record;
    if (record !== undefined) await writeTo(topic, [...topic.firstOffsets.keys()], record, service);
  }
}

/** Otherwise an API or another service writes the topic, in a format that is known only from its records. */
const isWrittenByUs = ({ name }: ServiceTopic, { inputTopics }: WarmService): boolean =>
  inputTopics.some((each) => each.name === name);

async function findObstacle(
  oddity: OddRecordKind,
  { key }: OddRecord,
  topic: ServiceTopic,
  service: WarmService,
): Promise<string | undefined> {
  if (oddity === 'invalid' || oddity === 'repeated') return undefined;
  if (service.format.check !== undefined) return 'your "check" function might report its result as wrong';
  if (key === undefined && (await readCleanupPolicy(service.admin, topic.name)).includes('compact'))
    return oddity === 'keyless'
      ? `${topic.name} is compacted, so Kafka refuses such records`
      : `kafka-chaos knows no unused key for ${topic.name}`;
  return oddity === 'keyless' && !isWrittenByUs(topic, service)
    ? `kafka-chaos cannot make a valid record for ${topic.name} (set --input to that topic)`
    : undefined;
}

/** The service then fetches a valid record with the odd one, and must not give up on both. */
function writeBeforeInput(
  { name }: ServiceTopic,
  record: OddRecord,
  { inputs, patienceMs, signal }: WarmService,
): Promise<{ partition: number; offset?: number | undefined }> {
  const { promise, resolve } = Promise.withResolvers<{ partition: number; offset?: number | undefined }>();
  inputs.precedeNext(name, ({ topic, partition }) => {
    const sending = inputs.sender.send({ ...(record as ServiceRecord), topic, partition }, -1);
    resolve(sending.then(({ offset }) => ({ partition, offset })));
  });
  return unlessAborted(promise, AbortSignal.any([signal, AbortSignal.timeout(patienceMs)]));
}

/** @returns the offsets that Kafka has acknowledged */
async function writeTo(
  topic: ServiceTopic,
  partitions: readonly number[],
  record: OddRecord,
  { access }: WarmService,
): Promise<(number | undefined)[]> {
  const producer = await openKeyedProducer(
    access,
    'kafka-chaos-input',
    new Map([[topic.name, topic.firstOffsets.size]]),
  );
  const sending = partitions.map((partition) => producer.send({ ...record, topic: topic.name, partition }));
  return (await Promise.all(sending).finally(producer.close)).map(({ offset }) => offset);
}
