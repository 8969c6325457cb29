/**
 * A fake broker for producers. It leads every partition, coordinates every transaction, and sends the given
 * replies.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { Reader, Writer } from '@platformatic/kafka';
import type { Offer } from '../../../src/kafka/requests/apis.ts';
import { type Answer, response } from './fake-batches.ts';
import { fullOffer } from './fake-connection.ts';

/** Kafka's error code, or no response; `late` is a success after 1.2 s. */
export type Reply = number | 'silence' | 'cut' | 'late';

export interface FakeBroker {
  server: string;
  /** Replies to the next produce requests; then 0. */
  produceReplies: Reply[];
  /** The throttle time of responses to produce and fetch requests. A throttled fetch returns no partition. */
  throttleMs: number;
  /** How many partitions the metadata has. */
  partitions: number;
  /** Answers a fetch from an offset on. */
  fetchReply(offset: number): Answer;
  /** Replies to the next requests to end a transaction; then 0. */
  endReplies: Reply[];
  /** Replies to the next InitProducerId requests; then 0. */
  initReplies: Reply[];
  /** Received requests: `produce`, `fetch`, `commit`, `abort`, `init` (InitProducerId). */
  requests: string[];
  /** What it offers to kafka-chaos itself, and how often it was asked for it. */
  offer: Offer;
  versionRequests: number;
  /** How long each request takes. Like Kafka, it handles those of a connection one at a time. */
  delayMs: number;
  /** How many connections it has accepted. */
  accepted: number;
  /** How many connections are open. */
  connections(): number;
  close(): void;
}

const apiKeys = {
  produce: 0,
  fetch: 1,
  metadata: 3,
  coordinator: 10,
  versions: 18,
  init: 22,
  addPartitions: 24,
  end: 26,
};

/** For a request with one partition, version 13. */
const fetchOffsetFromEnd = 29;

export async function fakeBroker(
  topic: string,
  partitions: number,
  produceVersion: number,
  host = '127.0.0.1',
): Promise<FakeBroker> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    broker.accepted++;
    socket.on('close', () => sockets.delete(socket));
    socket.on('error', () => {});
    let busyUntilMs = 0;
    let rest: Buffer = Buffer.alloc(0);
    socket.on('data', (chunk) => {
      rest = Buffer.concat([rest, chunk as Buffer]);
      while (rest.length >= 4 && rest.length >= 4 + rest.readInt32BE(0)) {
        const request = rest.subarray(4, 4 + rest.readInt32BE(0));
        rest = rest.subarray(4 + request.length);
        busyUntilMs = Math.max(busyUntilMs, performance.now()) + broker.delayMs;
        if (broker.delayMs === 0) answer(socket, request);
        else setTimeout(answer, busyUntilMs - performance.now(), socket, request);
      }
    });
  });
  server.listen(0, host);
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const offsets = new Map<number, number>();
  const broker: FakeBroker = {
    server: `${host}:${port}`,
    produceReplies: [],
    throttleMs: 0,
    partitions,
    fetchReply: () => ({ highWatermark: 0, bytes: Buffer.of() }),
    endReplies: [],
    initReplies: [],
    requests: [],
    offer: fullOffer,
    versionRequests: 0,
    delayMs: 0,
    accepted: 0,
    connections: () => sockets.size,
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };

  const answer = (socket: Socket, request: Buffer) => {
    const apiVersion = request.readInt16BE(2);
    const body = Reader.from(request.subarray(8));
    const writer = Writer.create().appendInt32(request.readInt32BE(4));
    body.readNullableString(false); // client_id
    const send = (reply: Reply = 0) => {
      if (reply === 'cut') socket.destroy();
      else if (reply === 'late') setTimeout(() => socket.write(writer.prependLength().buffer), 1_200);
      else if (reply !== 'silence') socket.write(writer.prependLength().buffer);
    };
    const codeOf = (reply: Reply = 0) => (typeof reply === 'number' ? reply : 0);
    switch (request.readInt16BE(0)) {
      case apiKeys.versions: {
        // Only kafka-chaos itself asks with version 0.
        if (apiVersion === 0) {
          broker.versionRequests++;
          const write = (w: Writer, { apiKey, maxVersion }: Offer[number]) =>
            w.appendInt16(apiKey).appendInt16(0).appendInt16(maxVersion);
          writer.appendInt16(0).appendArray([...broker.offer], write, false, false);
          return send();
        }
        const isFlexible = apiVersion >= 3;
        const versions = Object.entries({ produce: produceVersion, metadata: 5, coordinator: 1 });
        const all = [...versions, ['versions', apiVersion], ['init', 0], ['addPartitions', 0], ['end', 0]];
        const write = (w: Writer, [name, version]: (typeof all)[number]) =>
          w
            .appendInt16(apiKeys[name as keyof typeof apiKeys])
            .appendInt16(Number(version))
            .appendInt16(Number(version));
        writer.appendInt16(0).appendArray(all, write, isFlexible, isFlexible).appendInt32(0);
        if (isFlexible) writer.appendTaggedFields();
        return send();
      }
      case apiKeys.metadata: {
        if (apiVersion === 12) {
          writer.appendTaggedFields();
          writeMetadataV12(writer, { topic, partitions: broker.partitions, host, port });
          return send();
        }
        const ids = Array.from({ length: broker.partitions }, (_, partition) => partition);
        const own = (w: Writer) =>
          w
            .appendArray([1], (x, id) => x.appendInt32(id), false, false)
            .appendArray([1], (x, id) => x.appendInt32(id), false, false)
            .appendArray([], () => {}, false, false);
        writer
          .appendInt32(0)
          .appendArray(
            [1],
            (w, id) =>
              w.appendInt32(id).appendString(host, false).appendInt32(port).appendString(null, false),
            false,
            false,
          )
          .appendString('fake', false)
          .appendInt32(1)
          .appendArray(
            [topic],
            (w, name) =>
              w
                .appendInt16(0)
                .appendString(name, false)
                .appendBoolean(false)
                .appendArray(
                  ids,
                  (x, id) => own(x.appendInt16(0).appendInt32(id).appendInt32(1)),
                  false,
                  false,
                ),
            false,
            false,
          );
        return send();
      }
      case apiKeys.fetch: {
        broker.requests.push('fetch');
        const offset = Number(request.readBigInt64BE(request.length - fetchOffsetFromEnd));
        writer.appendTaggedFields();
        if (broker.throttleMs === 0) writer.append(response(broker.fetchReply(offset)));
        else
          writer
            .appendInt32(broker.throttleMs)
            .appendInt16(0)
            .appendInt32(0)
            .appendArray([], () => {})
            .appendTaggedFields();
        return send();
      }
      case apiKeys.coordinator:
        writer
          .appendInt32(0)
          .appendInt16(0)
          .appendString(null, false)
          .appendInt32(1)
          .appendString(host, false)
          .appendInt32(port);
        return send();
      case apiKeys.init: {
        broker.requests.push('init');
        const reply = broker.initReplies.shift();
        writer.appendInt32(0).appendInt16(codeOf(reply)).appendInt64(77n).appendInt16(0);
        return send(reply);
      }
      case apiKeys.addPartitions: {
        body.readString(false);
        body.readInt64();
        body.readInt16();
        const topics = body.readArray(
          (r) => ({ name: r.readString(false), ids: r.readArray((x) => x.readInt32(), false, false) }),
          false,
          false,
        );
        writer
          .appendInt32(0)
          .appendArray(
            topics,
            (w, { name, ids }) =>
              w
                .appendString(name, false)
                .appendArray(ids, (x, id) => x.appendInt32(id).appendInt16(0), false, false),
            false,
            false,
          );
        return send();
      }
      case apiKeys.end: {
        body.readString(false);
        body.readInt64();
        body.readInt16();
        broker.requests.push(body.readBoolean() ? 'commit' : 'abort');
        const reply = broker.endReplies.shift();
        writer.appendInt32(0).appendInt16(codeOf(reply));
        return send(reply);
      }
      case apiKeys.produce: {
        broker.requests.push('produce');
        const isFlexible = apiVersion >= 9;
        if (isFlexible) body.readTaggedFields();
        body.readNullableString(isFlexible);
        const acks = body.readInt16();
        body.readInt32();
        const ids = body
          .readArray(
            (r) => {
              r.readString(isFlexible);
              return r.readArray(
                (x) => {
                  const id = x.readInt32();
                  x.readBytes(isFlexible);
                  return id;
                },
                isFlexible,
                isFlexible,
              );
            },
            isFlexible,
            isFlexible,
          )
          .flat();
        const reply = broker.produceReplies.shift();
        const code = codeOf(reply);
        if (isFlexible) writer.appendTaggedFields();
        writer
          .appendArray(
            [topic],
            (w, name) =>
              w.appendString(name, isFlexible).appendArray(
                ids,
                (x, id) => {
                  const offset = offsets.get(id) ?? 0;
                  if (code === 0) offsets.set(id, offset + 1);
                  x.appendInt32(id)
                    .appendInt16(code)
                    .appendInt64(BigInt(code === 0 ? offset : -1))
                    .appendInt64(-1n)
                    .appendInt64(0n);
                  if (isFlexible) x.appendArray([], () => {}).appendString(null);
                },
                isFlexible,
                isFlexible,
              ),
            isFlexible,
            isFlexible,
          )
          .appendInt32(broker.throttleMs);
        if (isFlexible) writer.appendTaggedFields();
        return acks === 0 ? undefined : send(reply);
      }
      default:
        throw new Error(`API key ${request.readInt16BE(0)} is not supported`);
    }
  };
  return broker;
}

/** Metadata response, version 12. */
function writeMetadataV12(
  writer: Writer,
  about: { topic: string; partitions: number; host: string; port: number },
): void {
  const broker = 1;
  const ids = Array.from({ length: about.partitions }, (_, partition) => partition);
  const brokers = (w: Writer) => w.appendArray([broker], (x, id) => x.appendInt32(id), true, false);
  writer
    .appendInt32(0)
    .appendArray([broker], (w, id) =>
      w.appendInt32(id).appendString(about.host).appendInt32(about.port).appendString(null),
    )
    .appendString('fake')
    .appendInt32(broker)
    .appendArray([about.topic], (w, name) =>
      w
        .appendInt16(0)
        .appendString(name)
        .appendUUID('00000000-0000-0000-0000-000000000001')
        .appendBoolean(false)
        .appendArray(ids, (x, id) => {
          x.appendInt16(0).appendInt32(id).appendInt32(broker).appendInt32(0);
          brokers(x);
          brokers(x);
          x.appendArray([], () => {}, true, false);
        })
        .appendInt32(0),
    )
    .appendTaggedFields();
}
