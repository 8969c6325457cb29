/**
 * Parses the output of Kafka's own verifiable clients: one JSON object per line. Source:
 * tools/src/main/java/org/apache/kafka/tools/Verifiable*.java.
 */
import { z } from 'zod';
import { UsageError } from '../../base/errors.ts';
import { parseJsonIfValid } from '../../base/text/parse-json.ts';
import type { OperationError } from '../../model/history/entry.ts';
import { errorsByException } from '../../model/history/errors/kafka-errors.ts';
import { toKafkaStyle } from '../../model/history/errors/spellings.ts';
import type { Attempt } from '../requests/attempt.ts';
import { partitionOfKey } from '../requests/keyed-producer.ts';
import { type Delivery, decodePayload } from '../requests/payload.ts';
import type { GroupChange } from './library.ts';

/** `systemMs` is the system time of the client. */
export type ClientLine =
  | { name: 'startup_complete'; systemMs: number }
  /** A record was acknowledged, or the producer gave up. */
  | { name: 'sent'; systemMs: number; value: string; attempt: Attempt }
  /** The last line, with the total number of records that were sent. */
  | { name: 'tool_data'; systemMs: number; sent: number }
  | { name: 'delivered'; delivery: Delivery }
  | { name: 'group'; change: GroupChange };

interface Printed {
  name: string;
  timestamp: number;
  value: string;
  offset: number;
  exception: string;
  message: string | null;
  sent: number;
  partition: number;
  success: boolean;
  error: string;
}

/** Some libraries return offsets as text. */
const wholeNumber = z.union([
  z.int(),
  z
    .string()
    .regex(/^-?\d+$/)
    .transform(Number),
]);

/** What a line must have. Programs of users may forget something. */
const required: Readonly<Record<string, z.ZodObject>> = {
  producer_send_success: z.looseObject({ value: z.string(), offset: wholeNumber.optional() }),
  producer_send_error: z.looseObject({ value: z.string() }),
  record_data: z.looseObject({ partition: wholeNumber, offset: wholeNumber, value: z.string() }),
};

/**
 * @returns undefined for other lines, such as log messages and JVM warnings
 * @throws UsageError that names the line if it lacks something
 */
export function parseClientLine(line: string): ClientLine | undefined {
  const read: Printed | undefined = line.startsWith('{') ? parseJsonIfValid(line) : undefined;
  if (read === undefined) return undefined;
  const checked = required[read.name]?.safeParse(read);
  if (checked?.success === false) {
    const [field] = checked.error.issues[0]!.path;
    throw new UsageError(`the output line ${line} has no valid "${String(field)}" field`);
  }
  const printed = (checked?.data ?? read) as unknown as Printed;
  const { name, timestamp: systemMs } = printed;
  switch (name) {
    case 'startup_complete':
      return { name, systemMs };
    case 'tool_data':
      return { name, systemMs, sent: printed.sent };
    case 'producer_send_success':
    case 'producer_send_error':
      return { name: 'sent', systemMs, value: printed.value, attempt: toAttempt(printed) };
    case 'record_data': {
      const { partition, offset, value } = printed;
      const record = decodePayload(Buffer.from(value, 'latin1'));
      return { name: 'delivered', delivery: { partition, offset, ...record } };
    }
    case 'partitions_assigned':
      return { name: 'group', change: { what: 'joined', error: null } };
    case 'partitions_revoked':
      return { name: 'group', change: { what: 'rebalancing', error: null } };
    case 'offsets_committed':
      if (printed.success) return undefined;
      return { name: 'group', change: { what: 'commit-failed', error: printed.error ?? 'UNKNOWN' } };
    default:
      return undefined;
  }
}

function toAttempt({ name, offset, exception, message }: Printed): Attempt {
  // With acks=0 the producer prints offset -1.
  if (name === 'producer_send_success') return { outcome: 'ok', ...(offset >= 0 && { offset }) };
  const className = (exception ?? 'UNNAMED').replace(/^.*\./, '');
  if (isNeverSent(className, message ?? '')) return { outcome: 'fail', error: { name: 'EXPIRED' } };
  // The exception is that of the last retry. An earlier attempt may have written the record.
  return { outcome: 'unknown', error: javaError(className, message ?? '') };
}

/**
 * Whether the record never left the producer: there was no metadata or no memory within `max.block.ms`, or
 * the producer was closed already. Source: KafkaProducer.
 */
function isNeverSent(className: string, message: string): boolean {
  if (className === 'TimeoutException') return /not present in metadata after/.test(message);
  return className === 'BufferExhaustedException' || className === 'IllegalStateException';
}

/**
 * The message of a broker's timeout. The client's own timeout (`delivery.timeout.ms`) has another message.
 */
const brokerTimeout = 'The request timed out.';

function javaError(className: string, message: string): OperationError {
  if (className === 'TimeoutException') {
    return { name: message === brokerTimeout ? 'REQUEST_TIMED_OUT' : 'CLIENT_TIMEOUT' };
  }
  return { name: errorsByException[className] ?? toKafkaStyle(className) };
}

/**
 * With `--repeating-keys` the producer repeats the keys 0, 1, …, and their hashes select the partitions. This
 * returns the partitions of the shortest key cycle that reaches every partition. A partition may occur
 * several times. Up to 20 partitions, a cycle is shorter than five rounds over all partitions.
 *
 * Without keys the Java producer stays on a partition for 16 KiB. Its RoundRobinPartitioner skips every other
 * partition (KAFKA-9965). And both avoid a partition without a leader, which would hide its outage.
 */
export function findPartitionCycle(partitions: number): number[] {
  const cycle: number[] = [];
  while (new Set(cycle).size < partitions) cycle.push(partitionOfKey(String(cycle.length), partitions));
  return cycle;
}
