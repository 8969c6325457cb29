/**
 * Record batches that Kafka's Java client 3.9.1 wrote, by codec. Each holds the same five records, from
 * offset 5 on. In Java, `MemoryRecords.withRecords` writes them.
 */
const base64 = {
  none: 'AAAAAAAAAAUAAACk/////wIq0zKhAAAAAAAEAAAAAAAAA+gAAAAAAAAD7P//////////////////AAAABTQAAAAKa2V5IDAedmFsdWUgMCAtajN5MWxzADQAAgIKa2V5IDEedmFsdWUgMSAtajQ2YWg5ACoABAQBHnZhbHVlIDIgLWozaGp1dgA0AAYGCmtleSAzHnZhbHVlIDMgLWozcHNxYwAWAAgICmtleSA0AQA=',
  gzip: 'AAAAAAAAAAUAAACZ/////wKHBupXAAEAAAAEAAAAAAAAA+gAAAAAAAAD7P//////////////////AAAABR+LCAAAAAAAAP8zYWBg4MpOrVQwkCtLzClNVTBQ0M0yrjTMKWYwYWBiAksZQqUMgVImZokZlgxaDCwsjFBRI5CGjKzSMqAGNjawBmOolDFIqqC4MJlBjIGDAyxlwsgAALobARdzAAAA',
  snappy:
    'AAAAAAAAAAUAAACp/////wJUZPW/AAIAAAAEAAAAAAAAA+gAAAAAAAAD7P//////////////////AAAABYJTTkFQUFkAAAAAAQAAAAEAAABkc3g0AAAACmtleSAwHnZhbHVlIDAgLWozeTFscwA0AAICBRsAMQ0bODEgLWo0NmFoOQAqAAQEAQ0WNDIgLWozaGp1dgA0AAYGBTEAMw0bADMBG0Bwc3FjABYACAgKa2V5IDQBAA==',
  lz4: 'AAAAAAAAAAUAAACl/////wJ4SPKTAAMAAAAEAAAAAAAAA+gAAAAAAAAD7P//////////////////AAAABQQiTRhgQIJlAAAA8RA0AAAACmtleSAwHnZhbHVlIDAgLWozeTFscwA0AAICGwATMRsA8wAxIC1qNDZhaDkAKgAEBAEWABAyMQCRaGp1dgA0AAYGMQATMxsAEDMbAPACcHNxYwAWAAgICmtleSA0AQAAAAAA',
  zstd: 'AAAAAAAAAAUAAACZ/////wIw0ZsYAAQAAAAEAAAAAAAAA+gAAAAAAAAD7P//////////////////AAAABSi1L/0AWOQCAAKFEhmApzoASVxMlAjABD0VjSiUjpUEwcmkyE4BH6yzPXTOiRcO0bCddNeY8wvZTjBKeeAExwbcSdci5PwI19xOqrRJyAqA0tke+s8BBgAgBegD66LKVeDELkwnAQAA',
} as const;

export const javaBatches = Object.entries(base64).map(([codec, bytes]) => ({
  codec: codec as keyof typeof base64,
  bytes: Buffer.from(bytes, 'base64'),
}));

/** Offset, key and value. */
export const javaRecords = [
  [5, 'key 0', 'value 0 -j3y1ls'],
  [6, 'key 1', 'value 1 -j46ah9'],
  [7, '', 'value 2 -j3hjuv'],
  [8, 'key 3', 'value 3 -j3psqc'],
  [9, 'key 4', ''],
];

/** The same records in the formats before Kafka 0.11. */
export const oldMessages = [
  {
    format: 'v0, none',
    bytes:
      'AAAAAAAAAAUAAAAiQG2XewAAAAAABWtleSAwAAAAD3ZhbHVlIDAgLWozeTFscwAAAAAAAAAGAAAAIt3/bz8AAAAAAAVrZXkgMQAAAA92YWx1ZSAxIC1qNDZhaDkAAAAAAAAABwAAAB3RuYpwAAD/////AAAAD3ZhbHVlIDIgLWozaGp1dgAAAAAAAAAIAAAAIjqEjCgAAAAAAAVrZXkgMwAAAA92YWx1ZSAzIC1qM3BzcWMAAAAAAAAACQAAABODgdduAAAAAAAFa2V5IDT/////',
  },
  {
    format: 'v0, gzip',
    bytes:
      'AAAAAAAAAAkAAACYmcU/PgAB/////wAAAIofiwgAAAAAAAD/Y2AAA1YgVnLInV4N4WWnVioYABn8ZYk5pakKBgq6WcaVhjnFEMUMbCDVd//n2yNUGyJUGwJVm5glZlhCVbMDsezFnV0FDAz/gQCh0AhkbEZWaRlUIQfIWKuWHg2EscYI1cYg1QXFhclQ1ZxALNzceD0PodoEZD4AqjNxutIAAAA=',
  },
  {
    format: 'v1, none',
    bytes:
      'AAAAAAAAAAUAAAAq8lZwFwEAAAAAAAAAA+gAAAAFa2V5IDAAAAAPdmFsdWUgMCAtajN5MWxzAAAAAAAAAAYAAAAqDMNRdwEAAAAAAAAAA+kAAAAFa2V5IDEAAAAPdmFsdWUgMSAtajQ2YWg5AAAAAAAAAAcAAAAl35CZxgEAAAAAAAAAA+r/////AAAAD3ZhbHVlIDIgLWozaGp1dgAAAAAAAAAIAAAAKi23ACgBAAAAAAAAAAPrAAAABWtleSAzAAAAD3ZhbHVlIDMgLWozcHNxYwAAAAAAAAAJAAAAG4mngYYBAAAAAAAAAAPsAAAABWtleSA0/////w==',
  },
  {
    format: 'v1, gzip',
    bytes:
      'AAAAAAAAAAkAAACsnOZqZQEBAAAAAAAAA+z/////AAAAlh+LCAAAAAAAAP9jYIADrU9hBeKMUA7zCyDBmp1aqWAAZPCXJeaUpioYKOhmGVca5hRDFYEUa/EcDiyH63oJ02WI0GUI1GVilphhCVXEBMSq9yfMPAbX9eo/ECA0GIGsycgqLYPJg6zR3c6gAdfwGmaNMUKXMUhXQXFhMlQRCxBLdy5vbIPregPTZQKyDwAr8VrK+gAAAA==',
  },
].map(({ format, bytes }) => ({ format, bytes: Buffer.from(bytes, 'base64') }));
