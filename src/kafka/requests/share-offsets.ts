/**
 * The progress of a share group: the DescribeShareGroupOffsets request (API key 90, version 1, since Kafka
 * 4.2), which @platformatic/kafka lacks.
 * Schema: clients/src/main/resources/common/message/DescribeShareGroupOffsets*.json in Kafka.
 */
import type { Reader, Writer } from '@platformatic/kafka';
import { defer } from '../../base/defer.ts';
import { platformatic } from './libraries.ts';

export interface ShareOffset {
  group: string;
  topic: string;
  partition: number;
  /** All records below it are done. Kafka stores it late, so it can stay behind although the lag is 0. */
  startOffset: number;
  /** -1 if it is unknown. */
  lag: number;
}

const allTopics = null;

function createRequest(groups: string[]): Writer {
  return platformatic.Writer.create()
    .appendArray(groups, (writer, group) => writer.appendString(group).appendArray(allTopics, () => {}))
    .appendTaggedFields();
}

/** Leaves out the groups and partitions that have an error, or no offset yet. */
function parseResponse(_id: number, _key: number, _version: number, reader: Reader): ShareOffset[] {
  const found: ShareOffset[] = [];
  const readErrorCode = (): number => {
    const code = reader.readInt16();
    reader.readNullableString(); // error_message
    return code;
  };
  reader.readInt32(); // throttle_time_ms
  reader.readArray(() => {
    const group = reader.readString();
    reader.readArray(() => {
      const topic = reader.readString();
      reader.readUUID();
      reader.readArray(() => {
        const [partition, startOffset] = [reader.readInt32(), Number(reader.readInt64())];
        reader.readInt32(); // leader_epoch
        const lag = Number(reader.readInt64());
        if (readErrorCode() === 0 && startOffset >= 0)
          found.push({ group, topic, partition, startOffset, lag });
      });
    });
    readErrorCode();
  });
  return found;
}

export const describeShareGroupOffsetsV1 = defer(() => ({
  api: platformatic.createAPI<[groups: string[]], ShareOffset[]>(90, 1, createRequest, parseResponse),
}));
