/** The requests of transactions of version 2 (KIP-890, Kafka 4.0), which @platformatic/kafka lacks. */
import { createAPI, type Reader, ResponseError } from '@platformatic/kafka';
import { endTxnV4, produceV11 } from '@platformatic/kafka/apis';

export interface Epoch {
  producerId: bigint;
  producerEpoch: number;
}

/**
 * These versions tell the broker that the client knows KIP-890. Only the answer to EndTxn has another form.
 */
export const produceV12 = createAPI(0, 12, produceV11.createRequest, produceV11.parseResponse);
export const endTxnV5 = createAPI(
  26,
  5,
  endTxnV4.createRequest,
  (_: number, key: number, version: number, reader: Reader): Epoch => {
    reader.readInt32();
    const errorCode = reader.readInt16();
    const next = { producerId: reader.readInt64(), producerEpoch: reader.readInt16() };
    reader.readTaggedFields();
    if (errorCode !== 0) throw new ResponseError(key, version, { '/': [errorCode, null] }, next);
    return next;
  },
);
