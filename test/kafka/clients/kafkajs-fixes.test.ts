import kafkajs from 'kafkajs';
import { expect, test } from 'vitest';
import '../../with-kafkajs-fixes.ts';
import { javaBatches } from '../requests/java-batches.ts';

const { CompressionCodecs, CompressionTypes } = kafkajs;
const types = {
  gzip: CompressionTypes.GZIP,
  snappy: CompressionTypes.Snappy,
  lz4: CompressionTypes.LZ4,
  zstd: CompressionTypes.ZSTD,
} as const;

const recordsOf = (name: string) => javaBatches.find(({ codec }) => codec === name)!.bytes.subarray(61);

test.each(Object.entries(types))('kafkajs reads and writes %s', async (name, type) => {
  const plain = recordsOf('none');
  const codec = CompressionCodecs[type]();
  expect(await codec.decompress(recordsOf(name))).toEqual(plain);
  expect(await codec.decompress(await codec.compress({ buffer: plain }))).toEqual(plain);
});
