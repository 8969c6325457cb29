import { describe, expect, test } from 'vitest';
import {
  decodePayload,
  encodePayload,
  findPayloads,
  payloadBytes,
} from '../../../src/kafka/requests/payload.ts';

describe('payloads', () => {
  test('have a fixed size, and can be decoded', () => {
    const bytes = encodePayload('probe-0/17');
    expect(bytes).toHaveLength(payloadBytes);
    expect(decodePayload(bytes)).toEqual({ value: 'probe-0/17', corrupted: false });
  });

  test('reveal any changed byte', () => {
    for (let i = 0; i < payloadBytes; i++) {
      const bytes = encodePayload('probe-0/17');
      bytes[i]! ^= 1;
      expect(decodePayload(bytes).corrupted).toBe(true);
    }
  });

  test('reject a value that is too long', () => {
    expect(() => encodePayload('x'.repeat(payloadBytes))).toThrow(RangeError);
  });
});

describe('payloads of the Java producer', () => {
  test('are recognised by their prefix', () => {
    expect(decodePayload(Buffer.from('7.123'))).toEqual({ value: 'java/123', corrupted: false });
    expect(decodePayload(Buffer.from('7.0'))).toEqual({ value: 'java/0', corrupted: false });
    expect(decodePayload(Buffer.from('8.123'))).toEqual({ value: 'java4/123', corrupted: false });
  });

  test.each(['9.123', '17.123', '7.', '7.1 ', '7x123', '7.-1', ''])('"%s" is not a valid payload', (text) => {
    expect(decodePayload(Buffer.from(text)).corrupted).toBe(true);
  });
});

describe('findPayloads', () => {
  const record = (value: string) => Buffer.concat([Buffer.from([0x01, 0xc8, 0x01]), encodePayload(value)]);

  test('finds payloads in order between other bytes', () => {
    const request = Buffer.concat([
      Buffer.from('header abcdef 01234567'),
      record('transactions-0/3'),
      Buffer.from([0]),
      Buffer.from('0123456789'),
      record('transactions-1/3'),
      Buffer.from([0, 0, 0]),
    ]);
    expect(findPayloads(request)).toEqual([
      { value: 'transactions-0/3', corrupted: false },
      { value: 'transactions-1/3', corrupted: false },
    ]);
  });

  test('returns none for a request without records', () => {
    expect(findPayloads(Buffer.from('nothing'))).toEqual([]);
  });
});
