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
import { compressionsAlgorithmsByBitmask } from '@platformatic/kafka';
import kafkajs from 'kafkajs';
import Runner from 'kafkajs/src/consumer/runner.js';
import RequestQueue from 'kafkajs/src/network/requestQueue/index.js';

// Node does not find these two as named exports of kafkajs.
const { CompressionCodecs, CompressionTypes } = kafkajs;
for (const type of [CompressionTypes.Snappy, CompressionTypes.LZ4, CompressionTypes.ZSTD] as const) {
  const { compressSync, decompressSync } = compressionsAlgorithmsByBitmask[type]!;
  CompressionCodecs[type] = () => ({
    compress: async ({ buffer }: { buffer: Buffer }) => compressSync(buffer),
    decompress: async (bytes: Buffer) => decompressSync(bytes),
  });
}

const check = RequestQueue.prototype.scheduleCheckPendingRequests;

RequestQueue.prototype.scheduleCheckPendingRequests = function (this: { pending: unknown[] }) {
  if (this.pending.length > 0) check.call(this);
};

const fetch = Runner.prototype.fetch;
const pauseMs = 50;

Runner.prototype.fetch = async function (this: { running: boolean }, nodeId: string) {
  if (!this.running) await sleep(pauseMs);
  return await fetch.call(this, nodeId);
};
