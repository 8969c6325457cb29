/**
 * Pings: a small request to a service of a node, and the measured answer. Faults prove their effect and their
 * healing with it.
 */
import { isIP } from 'node:net';
import type { Node, PortKind } from './topology.ts';

/** Times are in ms since the start of the connection attempt, and null if the event did not happen. */
export interface PingResult {
  /** The first event after the request. `closed` and `reset`: the connection ended without any bytes. */
  answer: 'refused' | 'unreachable' | 'silent' | 'closed' | 'reset' | 'bytes';
  connectMs: number | null;
  /** When the first and the last bytes arrived. */
  firstMs: number | null;
  lastMs: number | null;
  closedMs: number | null;
  reset: boolean;
  bytes: number;
  /** The number of pieces in which the bytes arrived. */
  reads: number;
  /** The beginning of the answer, if it is text. */
  text: string;
}

export interface Ping {
  address: string;
  request: Buffer;
}

export interface PingOptions {
  timeoutMs: number;
  /** An answer is complete when no bytes have arrived for this long. */
  idleMs: number;
  /** Leaves the connection idle for this part of the timeout first. Only for links with `idleConnections`. */
  waitMs?: number;
  request?: (portKind: PortKind) => Buffer;
}

/**
 * ApiVersions 0 with correlation id 1 and without a client id. Any Kafka listener answers it without
 * authentication.
 */
const apiVersions = Buffer.from('0000000a0012000000000001ffff', 'hex');
/** A request of negative size: Kafka closes the connection. */
const invalidKafkaRequest = Buffer.from('ffffffff', 'hex');
/** ZooKeeper answers a four-letter word and closes the connection. */
const zookeeperStatus = Buffer.from('srvr');
/** An invalid first packet of a follower: a leading ZooKeeper server closes the connection. */
const invalidPeerPacket = Buffer.alloc(28);
/** The start of an election connection with an empty address: ZooKeeper closes the connection. */
const invalidElectionPacket = Buffer.from('ffffffffffff0000000000000000000000000000', 'hex');

/** No request changes any state of a service. */
const requests: Record<PortKind, Buffer> = {
  client: apiVersions,
  replication: apiVersions,
  quorum: apiVersions,
  zookeeper: zookeeperStatus,
  'zookeeper-peer': invalidPeerPacket,
  'zookeeper-election': invalidElectionPacket,
};

/** The request with the fastest answer: bytes if the service can send any, otherwise a closed connection. */
export function pingRequest(portKind: PortKind): Buffer {
  return requests[portKind];
}

/** A request after which the service closes the connection. */
export function closingRequest(portKind: PortKind): Buffer {
  return requests[portKind] === apiVersions ? invalidKafkaRequest : requests[portKind];
}

/** ZooKeeper's longest answer, about 10 KB. */
const zookeeperMetrics = Buffer.from('mntr');
/** The minimum size of an answer to ApiVersions 0. */
const apiVersionsBytes = 300;

/** A request with an answer of at least `bytes` bytes. ZooKeeper's answers may be shorter. */
export function bulkRequest(portKind: PortKind, bytes: number): Buffer {
  if (requests[portKind] === zookeeperStatus) return zookeeperMetrics;
  if (requests[portKind] !== apiVersions) return requests[portKind];
  return Buffer.concat(Array(Math.ceil(bytes / apiVersionsBytes)).fill(apiVersions));
}

/**
 * A ClientHello of TLS 1.2 up to its extensions: the version, a random number, no session, two cipher suites
 * and no compression.
 */
const helloStart = Buffer.from(
  '0303f3d1a15d92d9d947505e0386dd49c1704ebb72d81640fa85a3c9c1a3b6ea255d000004c02bc02f0100',
  'hex',
);
/** Mainly the curves and signature algorithms. */
const helloExtensions = Buffer.from(
  'ff01000100000b000403000102000a000c000a001d0017001e00180019002300000016000000170000000d002a0028040305030603080708080809080a080b' +
    '080408050806040105010601030303010302040205020602',
  'hex',
);

/** A field of TLS: its type in hexadecimal, the length of its content in two bytes, and the content. */
function encodeField(type: string, ...content: Buffer[]): Buffer {
  const length = Buffer.concat(content).length.toString(16).padStart(4, '0');
  return Buffer.concat([Buffer.from(type + length, 'hex'), ...content]);
}

/**
 * The request for a service that expects TLS: it answers with bytes, or closes the connection, like without
 * TLS. A broker answers a ClientHello with its certificate, before any login.
 * @param host is sent as the server name (SNI) for routers, unless it is an IP address
 */
export function withTls(request: Buffer, host?: string): Buffer {
  if (request === invalidKafkaRequest) return request;
  const serverName =
    host === undefined || isIP(host) !== 0
      ? []
      : [encodeField('0000', encodeField('', encodeField('00', Buffer.from(host))))];
  const hello = encodeField('0100', helloStart, encodeField('', ...serverName, helloExtensions));
  return encodeField('160301', hello);
}

/** The service that shows whether a node is ready. */
export function getMainPortKind(node: Node): PortKind {
  if (node.roles.includes('broker')) return 'client';
  return node.roles.includes('controller') ? 'quorum' : 'zookeeper';
}
