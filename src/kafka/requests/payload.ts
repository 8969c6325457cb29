/**
 * The payload of every record: a checksum and a value that is unique in the run, padded to a fixed size. It
 * identifies a record when it is read back, and reveals corruption.
 *
 * Kafka's own Java producer (VerifiableProducer) only writes a prefix and a number, such as `7.123`.
 */
import { crc32 } from 'node:zlib';

/** The size of every payload except those of the Java producer. */
export const payloadBytes = 100;
/** The prefix of a Java producer's payloads, by workload. */
export const javaValuePrefixes = { java: 7, java4: 8 } as const;
export type JavaWorkload = keyof typeof javaValuePrefixes;

export interface Payload {
  value: string;
  corrupted: boolean;
}

/** A record as a consumer got it. */
export interface Delivery extends Payload {
  partition: number;
  offset: number;
}

export function encodePayload(value: string): Buffer {
  const body = value.padStart(payloadBytes - checksumLength, ' ');
  if (body.length > payloadBytes - checksumLength)
    throw new RangeError(`"${value}" is too long for a payload`);
  return Buffer.from(checksum(body) + body, 'latin1');
}

export function decodePayload(bytes: Buffer): Payload {
  const text = bytes.toString('latin1');
  const java = parseJavaPayload(text);
  if (java !== undefined) return { value: `${java.workload}/${java.number}`, corrupted: false };
  const body = text.slice(checksumLength);
  return { value: body.trimStart(), corrupted: checksum(body) !== text.slice(0, checksumLength) };
}

/** Parses a payload of a Java producer, such as `7.123`; undefined for any other text. */
export function parseJavaPayload(text: string): { workload: JavaWorkload; number: number } | undefined {
  const [, prefix, number] = javaText.exec(text) ?? [];
  const workload = javaWorkloads.find((name) => String(javaValuePrefixes[name]) === prefix);
  return workload === undefined ? undefined : { workload, number: Number(number) };
}

/** Finds the payloads in an uncompressed produce request of any version, in order. */
export function findPayloads(request: Buffer): Payload[] {
  const found = request.toString('latin1').matchAll(payloadInRecord);
  return Array.from(found, ([, text]) => decodePayload(Buffer.from(text!, 'latin1')));
}

const checksumLength = 8;
const javaText = /^(\d+)\.(\d+)$/;
const javaWorkloads = Object.keys(javaValuePrefixes) as JavaWorkload[];
/**
 * A record's value follows its length as a zigzag varint: c8 01 for 100 bytes. Neither byte occurs in text.
 */
const payloadInRecord = new RegExp(
  `\\xc8\\x01([0-9a-f]{${checksumLength}}[ -~]{${payloadBytes - checksumLength}})`,
  'g',
);

function checksum(body: string): string {
  return crc32(body).toString(16).padStart(checksumLength, '0');
}
