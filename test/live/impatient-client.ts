/**
 * A client that gives up each attempt after a while, and asks again. It measures an outage independently of
 * the probe, so it shares no code with it: bare TCP connections, the bytes of Kafka's protocol, and its own
 * clock.
 *
 * Each attempt starts from nothing, over new connections: it asks every broker who leads the partitions,
 * believes the first answer, and writes one record with acks=all.
 */
import { connect } from 'node:net';
import { crc32 } from 'node:zlib';

interface Patience {
  everyMs: number;
  giveUpAfterMs: number;
}

export interface ImpatientClient {
  /** Stops, and returns the longest time between two acknowledgements of each partition, in ms. */
  end(): Promise<number[]>;
  /** All such times above a limit, of each partition. */
  listGaps(aboveMs: number): number[][];
}

/**
 * Writes to all partitions of the topic of a run.
 * @param servers the addresses of the brokers, each `host:port`
 */
export function startImpatientClient(
  servers: readonly string[],
  { everyMs, giveUpAfterMs }: Patience,
): ImpatientClient {
  const acknowledged: number[][] = [];
  const running = new Set<Promise<void>>();
  let number = 0;
  const attempt = async () => {
    const deadline = AbortSignal.timeout(giveUpAfterMs);
    const leaders = await Promise.any(servers.map((server) => askForLeaders(server, deadline)));
    await Promise.allSettled(
      leaders.partitions.map(async ({ partition, server }) => {
        await write(server, { topic: leaders.topic, partition, number: number++ }, deadline);
        acknowledged[partition] ??= [];
        acknowledged[partition].push(performance.now());
      }),
    );
  };
  const timer = setInterval(() => {
    const one = attempt()
      .catch(() => {})
      .finally(() => running.delete(one));
    running.add(one);
  }, everyMs);
  const listGaps = (aboveMs: number) =>
    acknowledged.map((times) =>
      times
        .slice(1)
        .map((at, i) => at - times[i]!)
        .filter((ms) => ms > aboveMs),
    );
  return {
    async end() {
      clearInterval(timer);
      await Promise.all(running);
      return listGaps(0).map((gaps) => Math.max(...gaps));
    },
    listGaps,
  };
}

/** Sends one request over a new connection. @returns the response after its correlation id */
function ask(server: string, apiKey: number, version: number, body: Buffer, deadline: AbortSignal) {
  const { promise, resolve, reject } = Promise.withResolvers<Buffer>();
  const header = Buffer.concat([int16(apiKey), int16(version), int32(1), text('impatient')]);
  const [host, port] = server.split(':');
  const socket = connect({ host: host!, port: Number(port), noDelay: true, signal: deadline } as never);
  const pieces: Buffer[] = [];
  socket.on('connect', () => socket.write(Buffer.concat([int32(header.length + body.length), header, body])));
  socket.on('data', (piece: Buffer) => {
    pieces.push(piece);
    const all = Buffer.concat(pieces);
    if (all.length < 4 || all.length < 4 + all.readInt32BE()) return;
    resolve(all.subarray(8));
    socket.destroy();
  });
  const giveUp = () => socket.destroy(new Error('gave up'));
  deadline.addEventListener('abort', giveUp);
  socket.on('error', reject);
  socket.on('close', () => {
    deadline.removeEventListener('abort', giveUp);
    reject(new Error('closed'));
  });
  return promise;
}

/** Metadata, version 1, of all topics. @throws if a partition has no leader */
async function askForLeaders(server: string, deadline: AbortSignal) {
  const answer = reader(await ask(server, 3, 1, int32(-1), deadline));
  const addresses = new Map(
    answer.list(() => {
      const id = answer.int32();
      const address = `${answer.text()}:${answer.int32()}`;
      answer.text();
      return [id, address] as const;
    }),
  );
  answer.int32();
  const topics = answer.list(() => {
    answer.int16();
    const topic = answer.text();
    answer.skip(1);
    const partitions = answer.list(() => {
      answer.int16();
      const [partition, leader] = [answer.int32(), answer.int32()];
      for (const _ of ['replicas', 'isr']) answer.list(() => answer.int32());
      return { partition, server: addresses.get(leader)! };
    });
    return { topic, partitions };
  });
  const own = topics.find(({ topic }) => /^kafka-chaos-(watch-)?\d+$/.test(topic));
  if (own === undefined) throw new Error('the run has no topic yet');
  return { ...own, partitions: own.partitions.filter((each) => each.server !== undefined) };
}

/** Produce, version 3, with acks=all. @throws if the record is not acknowledged */
async function write(
  server: string,
  { topic, partition, number }: { topic: string; partition: number; number: number },
  deadline: AbortSignal,
): Promise<void> {
  const batch = recordBatch(payload(number));
  const body = Buffer.concat([
    ...[int16(-1), int16(-1), int32(30_000)],
    ...[int32(1), text(topic), int32(1), int32(partition), int32(batch.length), batch],
  ]);
  const answer = reader(await ask(server, 0, 3, body, deadline));
  answer.skip(4);
  answer.text();
  answer.skip(8);
  const error = answer.int16();
  if (error !== 0) throw new Error(`error ${error}`);
}

/** As kafka-chaos expects it: any other record in the topic of a run would count as damaged. */
function payload(number: number): Buffer {
  const content = `impatient/${number}`.padStart(92);
  return Buffer.from(crc32(content).toString(16).padStart(8, '0') + content);
}

/** A batch of one record, in the format of Kafka 0.11 and later. */
function recordBatch(value: Buffer): Buffer {
  const fields = Buffer.concat([Buffer.from([0, 0, 0, 1]), varint(value.length), value, varint(0)]);
  const record = Buffer.concat([varint(fields.length), fields]);
  const now = int64(Date.now());
  const content = Buffer.concat([
    ...[int16(0), int32(0), now, now],
    ...[int64(-1), int16(-1), int32(-1), int32(1), record],
  ]);
  const rest = Buffer.concat([int32(-1), Buffer.from([2]), int32(crc32c(content)), content]);
  return Buffer.concat([int64(0), int32(rest.length), rest]);
}

function crc32c(bytes: Buffer): number {
  let crc = -1;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  }
  return ~crc;
}

function numberOf(size: number, put: (buffer: Buffer) => void): Buffer {
  const buffer = Buffer.alloc(size);
  put(buffer);
  return buffer;
}
const int16 = (value: number) => numberOf(2, (buffer) => buffer.writeInt16BE(value));
const int32 = (value: number) => numberOf(4, (buffer) => buffer.writeInt32BE(value | 0));
const int64 = (value: number) => numberOf(8, (buffer) => buffer.writeBigInt64BE(BigInt(value)));
const text = (value: string) => Buffer.concat([int16(value.length), Buffer.from(value)]);

/** A zigzag varint of a number from 0 on. */
function varint(value: number): Buffer {
  const bytes: number[] = [];
  let rest = value * 2;
  for (; rest > 127; rest >>>= 7) bytes.push((rest & 127) | 128);
  return Buffer.from([...bytes, rest]);
}

function reader(bytes: Buffer) {
  let at = 0;
  const skip = (length: number) => {
    at += length;
    return at - length;
  };
  const int16 = () => bytes.readInt16BE(skip(2));
  const int32 = () => bytes.readInt32BE(skip(4));
  return {
    skip,
    int16,
    int32,
    text() {
      const length = Math.max(0, int16());
      return bytes.toString('latin1', skip(length), at);
    },
    list: <T>(read: () => T): T[] => Array.from({ length: Math.max(0, int32()) }, read),
  };
}
