/**
 * Adds the codecs that kafkajs 2.2.4 lacks. Without them, it neither reads nor writes batches with snappy,
 * lz4 or zstd.
 *
 * Also removes two busy loops. They distort measurements, and can prevent the process from stopping.
 *
 * - After its first response, every connection checks for waiting requests 1000 times a second (kafkajs
 *   issues 1704 and 1751). Now it checks only if there are any.
 * - If a consumer stops while it replaces the fetchers of a dead broker, the new fetchers poll the stopped
 *   runner without a pause. No timer or signal handler runs any more (seen after Ctrl-C right after a kill).
 *   Now they pause.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Kafka, KafkaConfig } from 'kafkajs';
import type Runner from 'kafkajs/src/consumer/runner.js';
import type RequestQueue from 'kafkajs/src/network/requestQueue/index.js';
import { requirePackage } from '../../base/defer.ts';
import { once } from '../../base/memoize.ts';
import { kafkajs, platformatic } from '../requests/libraries.ts';

/** Creates a client that has the fixes, and logs nothing. */
export function createKafkajsClient(config: KafkaConfig): Kafka {
  fixKafkajs();
  return new kafkajs.Kafka({ logLevel: kafkajs.logLevel.NOTHING, ...config });
}

/** Changes all clients of this process. */
export const fixKafkajs = once(() => {
  addCodecs();
  checkOnlyPendingRequests();
  pauseStoppedFetchers();
});

function addCodecs(): void {
  const { CompressionCodecs, CompressionTypes } = kafkajs;
  for (const type of [CompressionTypes.Snappy, CompressionTypes.LZ4, CompressionTypes.ZSTD] as const) {
    const { compressSync, decompressSync } = platformatic.compressionsAlgorithmsByBitmask[type]!;
    CompressionCodecs[type] = () => ({
      compress: async ({ buffer }: { buffer: Buffer }) => compressSync(buffer),
      decompress: async (bytes: Buffer) => decompressSync(bytes),
    });
  }
}

function checkOnlyPendingRequests(): void {
  const { prototype } = requirePackage<typeof RequestQueue>('kafkajs/src/network/requestQueue/index.js');
  const check = prototype.scheduleCheckPendingRequests;
  prototype.scheduleCheckPendingRequests = function (this: { pending: unknown[] }) {
    if (this.pending.length > 0) check.call(this);
  };
}

const pauseMs = 50;

function pauseStoppedFetchers(): void {
  const { prototype } = requirePackage<typeof Runner>('kafkajs/src/consumer/runner.js');
  const { fetch } = prototype;
  prototype.fetch = async function (this: { running: boolean }, nodeId: string) {
    if (!this.running) await sleep(pauseMs);
    return await fetch.call(this, nodeId);
  };
}
