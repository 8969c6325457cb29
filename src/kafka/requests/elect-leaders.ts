/**
 * Elects the preferred replica of a partition as its leader: the ElectLeaders request (API key 43, version
 * 2), which @platformatic/kafka lacks. Schema: clients/src/main/resources/common/message/ElectLeaders*.json
 * in Kafka.
 */
import type { Reader, Writer } from '@platformatic/kafka';
import { defer } from '../../base/defer.ts';
import { platformatic } from './libraries.ts';

const preferred = 0;

type Request = [topic: string, partition: number, timeoutMs: number];

function createRequest(...[topic, partition, timeoutMs]: Request): Writer {
  return platformatic.Writer.create()
    .appendInt8(preferred)
    .appendArray([topic], (writer) => {
      writer.appendString(topic).appendArray([partition], (w, each) => w.appendInt32(each), true, false);
    })
    .appendInt32(timeoutMs)
    .appendTaggedFields();
}

function parseResponse(_: number, key: number, version: number, reader: Reader): void {
  const errors: Record<string, [number, string | null]> = {};
  reader.readInt32(); // throttle_time_ms
  const errorCode = reader.readInt16();
  if (errorCode !== 0) errors['/'] = [errorCode, null];
  reader.readArray(() => {
    reader.readString(); // topic
    reader.readArray(() => {
      reader.readInt32(); // partition_id
      const [code, message] = [reader.readInt16(), reader.readNullableString()];
      if (code !== 0) errors['/partition'] = [code, message];
    });
  });
  reader.readTaggedFields();
  if (Object.keys(errors).length > 0) throw new platformatic.ResponseError(key, version, errors, {});
}

export const electLeadersV2 = defer(() => ({
  api: platformatic.createAPI<Request, void>(43, 2, createRequest, parseResponse),
}));
