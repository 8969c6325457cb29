/**
 * Lists the ids of the brokers that are registered but fenced: the DescribeCluster request in version 2
 * (KIP-1073, Kafka 4.0), which @platformatic/kafka lacks.
 */
import type { Reader, Writer } from '@platformatic/kafka';
import { defer } from '../../base/defer.ts';
import { platformatic } from './libraries.ts';

const brokerEndpoints = 1;

function createRequest(): Writer {
  return platformatic.Writer.create()
    .appendBoolean(false) // include_cluster_authorized_operations
    .appendInt8(brokerEndpoints)
    .appendBoolean(true) // include_fenced_brokers
    .appendTaggedFields();
}

function parseResponse(_: number, key: number, version: number, reader: Reader): number[] {
  reader.readInt32(); // throttle_time_ms
  const [code, message] = [reader.readInt16(), reader.readNullableString()];
  reader.readInt8(); // endpoint_type
  reader.readString(); // cluster_id
  reader.readInt32(); // controller_id
  const brokers = reader.readArray(() => {
    const id = reader.readInt32();
    reader.readString(); // host
    reader.readInt32(); // port
    reader.readNullableString(); // rack
    return { id, isFenced: reader.readBoolean() };
  });
  reader.readInt32(); // cluster_authorized_operations
  reader.readTaggedFields();
  if (code !== 0) throw new platformatic.ResponseError(key, version, { '/': [code, message] }, {});
  return brokers.flatMap(({ id, isFenced }) => (isFenced ? id : [])).sort((a, b) => a - b);
}

export const listFencedBrokersV2 = defer(() => ({
  api: platformatic.createAPI<[], number[]>(60, 2, createRequest, parseResponse),
}));
