import { z } from 'zod';
import { formatBytes, formatRate, parseBytes, parseRate } from '../../../base/text/bytes.ts';
import { pluralize } from '../../../base/text/words.ts';
import type { LoadShape } from '../events.ts';

/** A number of bytes, or a text with a unit. */
function quantity(
  parse: typeof parseBytes,
  format: typeof formatBytes,
  example: string,
  least: number,
  most: number,
) {
  const error = `must be from ${format(least)} to ${format(most)}`;
  return z
    .union([z.number(), z.string()])
    .transform((value) => (typeof value === 'string' ? parse(value) : value))
    .pipe(z.number({ error: `must be written like ${example}` }))
    .pipe(z.int({ error }).min(least, { error }).max(most, { error }));
}

const rate = (least: number) => quantity(parseRate, formatRate, '10MB/s or 1Gbit/s', least, 2e9);
const between = (least: number, most: number) => {
  const error = `must be a whole number from ${least} to ${most}`;
  return z.int({ error }).min(least, { error }).max(most, { error });
};

export const loadSchema = z.strictObject({
  /** How fast the producers write, such as `'10MB/s'`. It counts the values of the records. */
  rate: rate(10e3),
  /** The size of each value. */
  recordSize: quantity(parseBytes, formatBytes, '1kB or 1024', 10, 900e3).default(1_000),
  /** Default: two for each broker. */
  partitions: between(1, 200).optional(),
  /** Each consumer reads all records, like a consumer group of its own. */
  consumers: between(0, 10).default(1),
  /** How much is written before the run, such as `'1GB'`. */
  data: quantity(parseBytes, formatBytes, '1GB or 1Gi', 0, 10e12).default(0),
  /** What each broker can send, and what it can receive. Only in clusters that kafka-chaos starts. */
  capacity: rate(1e6).optional(),
  /**
   * The replication throttle of every broker, for the topic of the load. Only in clusters that kafka-chaos
   * starts.
   */
  replicationThrottle: rate(10e3).optional(),
  /** On Kubernetes, the image of kafka-chaos with which the load runs in one pod for each broker. */
  image: z.string().min(1, { error: 'must name an image' }).optional(),
});
type Load = z.output<typeof loadSchema>;

export function toShape(load: Load, brokers: number, replicationFactor: number): LoadShape {
  return {
    bytesPerSecond: load.rate,
    recordBytes: load.recordSize,
    partitions: load.partitions ?? 2 * brokers,
    replicationFactor,
    brokers,
    consumers: load.consumers,
    dataBytes: load.data,
    capacity: load.capacity ?? null,
    replicationThrottle: load.replicationThrottle ?? null,
  };
}

/** @returns why even a healthy cluster could not carry the load; undefined if it may */
export function explainOverCapacity(
  { rate, consumers, capacity = Infinity }: Load,
  brokers: number,
  replicationFactor: number,
): string | undefined {
  // Every replica receives a record, and its leader sends it to the followers and to the consumers.
  const copies = Math.max(replicationFactor, replicationFactor - 1 + consumers);
  const needed = (rate * copies) / brokers;
  if (needed <= capacity) return undefined;
  return `a load of ${formatRate(rate)} needs ${formatRate(needed)} of each broker's network, which is limited to ${formatRate(capacity)}; use a lower --load, or a higher --capacity`;
}

/** Lines for a dry run, and for the question before a run on the user's cluster. */
export function describeLoad({
  rate,
  recordSize,
  consumers,
  data,
  capacity,
  replicationThrottle,
  image,
}: Load): string[] {
  return [
    ...(data === 0 ? [] : [`write ${formatBytes(data)} to a new topic, as fast as the cluster accepts it`]),
    `write ${formatRate(rate)} (${formatBytes(rate * 60)} per minute, before replication) to ${data === 0 ? 'a new' : 'that'} topic in records of ${formatBytes(recordSize)}, and read it with ${pluralize(consumers, 'consumer')}`,
    ...(image === undefined ? [] : [`run this load in a Job with one pod of ${image} for each broker`]),
    ...(capacity === undefined
      ? []
      : [`limit each broker's network to ${formatRate(capacity)} in each direction`]),
    ...(replicationThrottle === undefined
      ? []
      : [`throttle replication to ${formatRate(replicationThrottle)}`]),
  ];
}

/** What a run with a load has to fulfil besides its own expectations, unless these say otherwise. */
export function expectOfLoad<Written extends { measure: string; equals?: number | undefined }>(
  written: readonly Written[],
) {
  const mentions = (name: string) => written.some(({ measure }) => measure === name);
  const noLoss = written.find(({ measure, equals }) => measure === 'safety.lost' && equals === 0);
  const added = [
    { name: 'everything catches up with the load', measure: 'load.stillBehind' as const, equals: 0 },
    ...(noLoss ? [{ ...noLoss, name: 'no record of the load is lost', measure: 'load.lost' as const }] : []),
  ];
  return added.filter(({ measure }) => !mentions(measure));
}
