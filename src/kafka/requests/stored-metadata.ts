/** The metadata of this moment, as the answers that a broker would give in each version of the request. */

import type { metadataV12 } from '@platformatic/kafka/apis';
import { platformatic } from './libraries.ts';

type Metadata = metadataV12.MetadataResponse;

const newestVersion = 13;
/** For the operations that a client may do: it has not asked. */
const notAsked = -(2 ** 31);

/** @returns by version, the answer behind its correlation id, in base64 */
export const encodeMetadata = (metadata: Metadata): Record<number, string> =>
  Object.fromEntries(
    Array.from({ length: newestVersion }, (_, i) => [i + 1, encode(metadata, i + 1).toString('base64')]),
  );

function encode({ brokers, clusterId, controllerId, topics }: Metadata, version: number): Buffer {
  const isFlexible = version >= 9;
  const writer = platformatic.Writer.create();
  const text = (value: string | null | undefined) => writer.appendString(value ?? null, isFlexible);
  const items = <T>(all: T[], write: (item: T) => void) =>
    writer.appendArray(all, (_, item) => write(item), isFlexible, isFlexible);
  const ids = (all: number[]) =>
    writer.appendArray(all, (_, id) => writer.appendInt32(id), isFlexible, false);

  if (isFlexible) writer.appendTaggedFields();
  if (version >= 3) writer.appendInt32(0);
  items(brokers, ({ nodeId, host, port, rack }) => {
    writer.appendInt32(nodeId);
    text(host).appendInt32(port);
    text(rack);
  });
  if (version >= 2) text(clusterId);
  writer.appendInt32(controllerId);
  items(topics, ({ errorCode, name, topicId, isInternal, partitions }) => {
    writer.appendInt16(errorCode);
    text(name);
    if (version >= 10) writer.appendUUID(topicId);
    writer.appendBoolean(isInternal);
    items(partitions, (partition) => {
      writer
        .appendInt16(partition.errorCode)
        .appendInt32(partition.partitionIndex)
        .appendInt32(partition.leaderId);
      if (version >= 7) writer.appendInt32(partition.leaderEpoch);
      ids(partition.replicaNodes);
      ids(partition.isrNodes);
      if (version >= 5) ids(partition.offlineReplicas);
    });
    if (version >= 8) writer.appendInt32(notAsked);
  });
  if (version >= 8 && version <= 10) writer.appendInt32(notAsked);
  if (version >= 13) writer.appendInt16(0);
  if (isFlexible) writer.appendTaggedFields();
  return writer.buffer;
}
