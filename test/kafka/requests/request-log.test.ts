import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import { Writer } from '@platformatic/kafka';
import * as platformatic from '@platformatic/kafka/apis';
import { produceV7 } from '@platformatic/kafka/apis';
import { beforeEach, describe, expect, test } from 'vitest';
import { encodePayload } from '../../../src/kafka/requests/payload.ts';
import { produceVersions, type RequestLog, requestLog } from '../../../src/kafka/requests/request-log.ts';

const server = '127.0.0.1:1';
const notLeader = 6;
const notEnoughReplicas = 19;

let requests: RequestLog;
let socket: Socket;
beforeEach(() => {
  requests = requestLog();
  socket = connectionTo(server);
});

function connectionTo(address: string): Socket {
  const connection = Object.assign(new EventEmitter(), { write: () => true }) as unknown as Socket;
  requests.watch(connection, address);
  return connection;
}

function request(correlationId: number, ...records: [partition: number, value: string][]): Buffer {
  const messages = records.map(([partition, value]) => ({
    topic: 't',
    partition,
    key: Buffer.of(),
    value: encodePayload(value),
  }));
  return Writer.create()
    .appendInt16(0)
    .appendInt16(7)
    .appendInt32(correlationId)
    .appendString('client', false)
    .appendFrom(produceV7.createRequest(-1, 1_000, messages))
    .prependLength().buffer;
}

function response(correlationId: number, ...errors: [partition: number, code: number][]): Buffer {
  return Writer.create()
    .appendInt32(correlationId)
    .appendArray(
      ['t'],
      (topic, name) =>
        topic
          .appendString(name, false)
          .appendArray(
            errors,
            (w, [partition, code]) =>
              w.appendInt32(partition).appendInt16(code).appendInt64(0n).appendInt64(-1n).appendInt64(0n),
            false,
            false,
          ),
      false,
      false,
    )
    .appendInt32(0)
    .prependLength().buffer;
}

describe('requestLog', () => {
  test('returns nothing for a record that was never sent', () => {
    expect(requests.of(0, 'a/0')).toEqual([]);
  });

  test('returns the broker and its response', () => {
    socket.write(request(5, [1, 'a/0']));
    expect(requests.of(1, 'a/0')).toEqual([{ server }]);
    socket.emit('data', response(5, [1, notEnoughReplicas]));
    expect(requests.of(1, 'a/0')).toEqual([{ server, answer: 'NOT_ENOUGH_REPLICAS' }]);
  });

  test('returns every attempt on all connections', () => {
    const other = connectionTo('127.0.0.1:2');
    socket.write(request(5, [0, 'a/0']));
    other.write(request(5, [0, 'a/0']));
    socket.write(request(6, [0, 'a/0']));
    other.emit('data', response(5, [0, 0]));
    socket.emit('data', response(6, [0, notLeader]));
    expect(requests.of(0, 'a/0')).toEqual([
      { server },
      { server: '127.0.0.1:2', answer: 'NONE' },
      { server, answer: 'NOT_LEADER_OR_FOLLOWER' },
    ]);
  });

  test('distinguishes partitions of one request', () => {
    socket.write(request(5, [0, 'a/0'], [1, 'b/0']));
    socket.emit('data', response(5, [1, notEnoughReplicas], [0, 0]));
    expect(requests.of(0, 'a/0')).toEqual([{ server, answer: 'NONE' }]);
    expect(requests.of(1, 'b/0')).toEqual([{ server, answer: 'NOT_ENOUGH_REPLICAS' }]);
  });

  test('parses responses split into any chunks', () => {
    for (const id of [1, 2, 3]) socket.write(request(id, [0, `a/${id}`]));
    const bytes = Buffer.concat([1, 2, 3].map((id) => response(id, [0, notEnoughReplicas])));
    const cuts = [0, 3, 10, 60, bytes.length];
    cuts.slice(1).forEach((end, index) => {
      socket.emit('data', bytes.subarray(cuts[index], end));
    });
    const answers = [1, 2, 3].map((id) => requests.of(0, `a/${id}`)[0]?.answer);
    expect(answers).toEqual(Array.from({ length: 3 }, () => 'NOT_ENOUGH_REPLICAS'));
  });

  test('ignores the response to a forgotten record', () => {
    socket.write(request(5, [0, 'a/0']));
    requests.forget('a/0');
    socket.emit('data', response(5, [0, 0]));
    expect(requests.of(0, 'a/0')).toEqual([]);
  });

  test('ignores other requests', () => {
    const metadata = request(5, [0, 'a/0']);
    metadata.writeInt16BE(3, 4);
    socket.write(metadata);
    socket.write(Buffer.from('short'));
    socket.write('text');
    expect(requests.of(0, 'a/0')).toEqual([]);
  });
});

test('supports every produce request of the library', () => {
  const versions = Object.keys(platformatic).flatMap((name) => /^produceV(\d+)$/.exec(name)?.[1] ?? []);
  expect([...produceVersions].sort()).toEqual(versions.map(Number).sort());
});
