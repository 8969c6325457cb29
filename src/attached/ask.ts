/** Pings a service from this machine, like the program of hosts does it in the network of a node (compose/fault-tools/node-host/ping.go). */
import { connect } from 'node:net';
import { splitAddress } from '../cluster/access.ts';
import type { PingOptions, PingResult } from '../cluster/ping.ts';

const textLimit = 2_048;

/** The result of a ping that got no connection. */
export const unreachable: Readonly<PingResult> = {
  answer: 'unreachable',
  connectMs: null,
  firstMs: null,
  lastMs: null,
  closedMs: null,
  reset: false,
  bytes: 0,
  reads: 0,
  text: '',
};

/** Returns when the connection is closed, the answer pauses for `idleMs`, or `timeoutMs` are over. */
export function ask(
  address: string,
  request: Buffer,
  { timeoutMs, idleMs }: Omit<PingOptions, 'request'>,
): Promise<PingResult> {
  const beganMs = performance.now();
  const sinceMs = () => Math.round((performance.now() - beganMs) * 1_000) / 1_000;
  const result: PingResult = { ...unreachable };
  const { promise, resolve } = Promise.withResolvers<PingResult>();
  const socket = connect(splitAddress(address));
  const end = () => {
    clearTimeout(limit);
    clearTimeout(idle);
    socket.destroy();
    resolve(result);
  };
  const limit = setTimeout(end, timeoutMs);
  let idle: NodeJS.Timeout | undefined;
  socket.once('connect', () => {
    result.connectMs = sinceMs();
    result.answer = 'silent';
    socket.write(request);
  });
  socket.on('data', (data) => {
    result.answer = 'bytes';
    result.firstMs ??= sinceMs();
    result.lastMs = sinceMs();
    result.bytes += data.length;
    result.reads++;
    result.text = (result.text + data.toString('utf8')).slice(0, textLimit);
    clearTimeout(idle);
    idle = setTimeout(end, idleMs);
  });
  const closed = (reset: boolean) => {
    result.closedMs = sinceMs();
    result.reset = reset;
    if (result.firstMs === null) result.answer = reset ? 'reset' : 'closed';
    end();
  };
  socket.once('end', () => closed(false));
  socket.once('error', (error: NodeJS.ErrnoException) => {
    if (result.connectMs !== null) return closed(true);
    if (error.code === 'ECONNREFUSED') result.answer = 'refused';
    end();
  });
  return promise;
}
