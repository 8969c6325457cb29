/**
 * Logs every produce request and its response by reading the client's sockets.
 *
 * The errors that clients throw are not enough to decide whether a record may be in the log. kafkajs may
 * throw the error of a metadata refresh after the failed request, and both libraries only report the last of
 * several attempts. So "connection refused" does not prove that nothing was sent.
 */
import type { Socket } from 'node:net';
import type { ISocketFactory } from 'kafkajs';
import type { SentRequest } from './attempt.ts';
import { getResponse } from './client-errors.ts';
import { codecs, platformatic } from './libraries.ts';
import { findPayloads } from './payload.ts';
import { openSocket } from './security.ts';

export type RequestLog = ReturnType<typeof requestLog>;

interface Sent {
  server: string;
  correlationId: number;
  apiVersion: number;
  /** Error names by partition; missing while there is no response. */
  errors?: Map<number, string>;
  /** Requests on the same connection that have no response yet. */
  pending: Map<number, Sent>;
}

const produceApiKey = 0;
/** Every request and response begins with its length. */
const lengthBytes = 4;

export function requestLog() {
  const requests = new Map<string, Sent[]>();

  const watch = (socket: Socket, server: string) => {
    const pending = new Map<number, Sent>();
    const write = socket.write.bind(socket) as (...args: unknown[]) => boolean;
    socket.write = (bytes: unknown, ...rest: unknown[]) => {
      const header = Buffer.isBuffer(bytes) ? parseProduceHeader(bytes) : undefined;
      if (header !== undefined) {
        const sent: Sent = { ...header, server, pending };
        pending.set(header.correlationId, sent);
        for (const { value } of findPayloads(bytes as Buffer)) {
          requests.getOrInsert(value, []).push(sent);
        }
      }
      return write(bytes, ...rest);
    };
    // First listener: the client's own one may complete the send.
    socket.prependListener(
      'data',
      splitResponses((response) => {
        const sent = pending.get(response.readInt32BE(0));
        if (sent === undefined) return;
        pending.delete(sent.correlationId);
        sent.errors = parseErrors(response, sent.apiVersion);
      }),
    );
  };

  return {
    /** Must be called before the first produce request on the socket. */
    watch,
    /** Opens and watches sockets for kafkajs. */
    sockets: ((options) => {
      const socket = openSocket(options);
      watch(socket, `${options.host}:${options.port}`);
      return socket;
    }) satisfies ISocketFactory,
    /** The requests that contained a record so far, in order. */
    of: (partition: number, value: string): SentRequest[] =>
      (requests.get(value) ?? []).map(({ server, errors }) => {
        const answer = errors?.get(partition);
        return { server, ...(answer !== undefined && { answer }) };
      }),
    forget(value: string) {
      // With acks=0 there is no response that would remove the request.
      for (const { pending, correlationId } of requests.get(value) ?? []) pending.delete(correlationId);
      requests.delete(value);
    },
  };
}

/** Header: length (4 bytes), API key (2), API version (2), correlation id (4). */
function parseProduceHeader(bytes: Buffer): Pick<Sent, 'correlationId' | 'apiVersion'> | undefined {
  if (bytes.length < lengthBytes + 8 || bytes.readInt16BE(4) !== produceApiKey) return undefined;
  return { apiVersion: bytes.readInt16BE(6), correlationId: bytes.readInt32BE(8) };
}

/** Splits a socket's data into responses, without their lengths. */
function splitResponses(onResponse: (response: Buffer) => void): (chunk: Buffer) => void {
  let rest: Buffer = Buffer.alloc(0);
  return (chunk) => {
    rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    while (rest.length >= lengthBytes) {
      const end = lengthBytes + rest.readInt32BE(0);
      if (rest.length < end) return;
      onResponse(rest.subarray(lengthBytes, end));
      rest = rest.subarray(end);
    }
  };
}

export const produceVersions = [3, 4, 5, 6, 7, 8, 9, 10, 11] as const;
/** From this version on, (empty) tagged fields follow the correlation id. */
const firstFlexibleVersion = 9;

/** Error names by partition. All clients write to a single topic. */
function parseErrors(response: Buffer, apiVersion: number): Map<number, string> {
  const version = produceVersions.find((each) => each === apiVersion);
  if (version === undefined) throw new Error(`produce requests of version ${apiVersion} are not supported`);
  const parse = codecs[`produceV${version}`].parseResponse;
  const headerBytes = apiVersion < firstFlexibleVersion ? 4 : 5;
  const reader = platformatic.Reader.from(response.subarray(headerBytes));
  const { responses } = parseOrCatch(() => parse(0, produceApiKey, apiVersion, reader));
  return new Map(
    responses.flatMap(({ partitionResponses }) =>
      partitionResponses.map(({ index, errorCode }) => [
        index,
        platformatic.protocolErrorsCodesById[errorCode] ?? 'UNKNOWN',
      ]),
    ),
  );
}

type ProduceResponse = { responses: { partitionResponses: { index: number; errorCode: number }[] }[] };

function parseOrCatch(parse: () => ProduceResponse): ProduceResponse {
  try {
    return parse();
  } catch (error) {
    return getResponse(error);
  }
}
