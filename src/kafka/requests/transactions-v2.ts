/** The requests of transactions of version 2 (KIP-890, Kafka 4.0), which @platformatic/kafka lacks. */
import type { Reader } from '@platformatic/kafka';
import { defer } from '../../base/defer.ts';
import { codecs, platformatic } from './libraries.ts';

export interface Epoch {
  producerId: bigint;
  producerEpoch: number;
}

/**
 * These versions tell the broker that the client knows KIP-890. Only the answer to EndTxn has another form.
 */
export const produceV12: typeof codecs.produceV11.api = defer(() =>
  platformatic.createAPI(0, 12, codecs.produceV11.createRequest, codecs.produceV11.parseResponse),
);
export const endTxnV5 = defer(() =>
  platformatic.createAPI(
    26,
    5,
    codecs.endTxnV4.createRequest,
    (_: number, key: number, version: number, reader: Reader): Epoch => {
      reader.readInt32();
      const errorCode = reader.readInt16();
      const next = { producerId: reader.readInt64(), producerEpoch: reader.readInt16() };
      reader.readTaggedFields();
      if (errorCode !== 0)
        throw new platformatic.ResponseError(key, version, { '/': [errorCode, null] }, next);
      return next;
    },
  ),
);
