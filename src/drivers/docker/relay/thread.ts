/**
 * The local end of a relay. It has its own thread, so that its traffic does not stall the probe, and so that
 * it keeps working while a user's test waits for a child process.
 */
import type { ClientHttp2Session } from 'node:http2';
import { parentPort, workerData } from 'node:worker_threads';
import { connectEngine } from '../engine/engine.ts';
import { attachTo } from '../streams.ts';
import { forwardPort, openTunnel } from './tunnel.ts';

export interface RelayRequest {
  /** Was created, but not started. */
  containerId: string;
  ports: readonly number[];
}

/** The times of a stall are those of `process.hrtime`, which all threads share. */
export type RelayMessage = 'ready' | 'closed' | { fromNs: bigint; toNs: bigint; silentMs: number };

const pingEveryMs = 20;
/** A response that is this much later than the fastest one is a stall. */
const stallMs = 40;
/** A run needs this time to stop its clients before they lose their connections. */
const lingerMs = 15_000;

const tell = (message: RelayMessage) => parentPort!.postMessage(message);

/** Reports a stall in parts while it lasts, because it may never end. */
function reportStalls(session: ClientHttp2Session): void {
  let heardNs = process.hrtime.bigint();
  let reportedNs = heardNs;
  let fastestMs = Infinity;
  let isWaiting = false;
  const check = () => {
    const toNs = process.hrtime.bigint();
    const silentMs = Number(toNs - heardNs) / 1e6;
    if (silentMs < pingEveryMs + fastestMs + stallMs) return;
    tell({ fromNs: reportedNs, toNs, silentMs });
    reportedNs = toNs;
  };
  setInterval(() => {
    check();
    if (isWaiting || session.destroyed) return;
    isWaiting = true;
    session.ping((error, tookMs) => {
      if (error) return;
      check();
      isWaiting = false;
      fastestMs = Math.min(fastestMs, tookMs);
      heardNs = process.hrtime.bigint();
      reportedNs = heardNs;
    });
  }, pingEveryMs);
}

const { containerId, ports } = workerData as RelayRequest;
const container = (await connectEngine({ install: false, say: () => {} })).getContainer(containerId);
// Before the start, because the relay program sends the first message.
const streams = await attachTo(container);
await container.start();
const session = await openTunnel(streams);
streams.input.once('close', () => {
  tell('closed');
  setTimeout(() => process.exit(), lingerMs);
});
await Promise.all(ports.map((port) => forwardPort(session, port, `127.0.0.1:${port}`)));
reportStalls(session);
tell('ready');
