import { posix } from 'node:path';
import pRetry from 'p-retry';
import { EnvironmentError } from '../../base/errors.ts';
import type { FileEntry } from './abilities/storage.ts';
import type { ClusterWith } from './cluster.ts';
import { maxLogDirectories, nameLogDirectories } from './cluster-settings.ts';
import type { Node } from './topology.ts';

/** `end` is exclusive. */
export interface ByteRange {
  start: number;
  end: number;
}

/** A record batch begins with its base offset (8 bytes) and the length of the rest (4 bytes). */
const batchHeaderBytes = 12;
/** The position of the records in a batch of magic 2, the format since Kafka 0.11. */
const recordsPosition = 61;
const lastOffsetDeltaPosition = 23;

export function findLastRecords(segment: Buffer): ByteRange | undefined {
  let last: ByteRange | undefined;
  for (let position = 0; position + batchHeaderBytes <= segment.length;) {
    const end = position + batchHeaderBytes + segment.readInt32BE(position + 8);
    if (end > segment.length || end <= position + recordsPosition) break;
    last = { start: position + recordsPosition, end };
    position = end;
  }
  return last;
}

export function findEndOffset(segment: Buffer): number | undefined {
  const last = findLastRecords(segment);
  if (last === undefined) return undefined;
  const batch = last.start - recordsPosition;
  return Number(segment.readBigInt64BE(batch)) + segment.readInt32BE(batch + lastOffsetDeltaPosition) + 1;
}

/** A ZooKeeper log begins with "ZKLG", version and database id. */
const logHeaderBytes = 16;
/** A transaction begins with its checksum (8 bytes) and length (4 bytes), and ends with one marker byte. */
const transactionHeaderBytes = 12;

/** Finds the last transaction of a ZooKeeper log. The rest of the file is zeros. */
export function findLastTransaction(log: Buffer): ByteRange | undefined {
  let last: ByteRange | undefined;
  for (let position = logHeaderBytes; position + transactionHeaderBytes <= log.length;) {
    const start = position + transactionHeaderBytes;
    const end = start + log.readInt32BE(position + 8);
    if (end <= start || end + 1 > log.length) break;
    last = { start, end };
    position = end + 1;
  }
  return last;
}

/** Finds the offset of a topic's first partition in a checkpoint file of a broker. */
export function findCheckpointedOffset(checkpoint: Buffer, topic: string): ByteRange | undefined {
  // Each line is "topic partition offset", after the format version and the number of lines.
  let position = 0;
  for (const line of checkpoint.toString('latin1').split('\n')) {
    const [name, , offset] = line.split(' ');
    const end = position + line.length;
    if (name === topic && offset !== undefined) return { start: end - offset.length, end };
    position = end + 1;
  }
  return undefined;
}

export const metadataFolder = '__cluster_metadata-0';

/**
 * Finds a folder of Kafka, such as that of a partition, on a broker that may have several log directories.
 * @returns its path in the data directory
 */
export async function locateFolder(
  { files }: ClusterWith<'files'>,
  node: Node,
  name: string,
): Promise<string> {
  for (const directory of nameLogDirectories(maxLogDirectories)) {
    const path = posix.join(directory, name);
    if (await files.has(node, path)) return path;
  }
  return name;
}

/**
 * Reads the whole folder of the metadata log, which also stores the node's vote. The node may be running.
 * @throws EnvironmentError if the node has no metadata log
 */
export async function readMetadataLog(cluster: ClusterWith<'files'>, node: Node): Promise<FileEntry[]> {
  // A file cannot be read while it grows.
  const retry = { retries: 10, minTimeout: 50, factor: 1 };
  const folder = await locateFolder(cluster, node, metadataFolder);
  const log = await pRetry(() => cluster.files.readFolder(node, folder), retry);
  if (log.length === 0) throw new EnvironmentError(`${node.name} has no metadata log`);
  return log;
}

/** Returns the offset after the last record of a metadata log, or 0 if the log is empty. */
export function getMetadataEndOffset(log: readonly FileEntry[]): number {
  const offsets = log.flatMap(({ header, content }) => {
    const baseOffset = /^(\d{20})\.log$/.exec(posix.basename(header.name))?.[1];
    return baseOffset === undefined ? [] : [findEndOffset(content) ?? Number(baseOffset)];
  });
  return Math.max(0, ...offsets);
}
