/**
 * A dead broker refuses connections, but its proxy accepts and then closes them. kafka-go, kafkajs and
 * @platformatic/kafka try their next bootstrap address only after a refusal, so they would wait for that
 * broker. Therefore a service gets bootstrap ports that are closed while their broker does not listen.
 */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { waitUntil } from '../../base/promises.ts';
import type { Abilities } from '../../model/cluster/abilities/index.ts';

const host = '127.0.0.1';
/** A proxy closes a connection within this time if its broker refuses it. */
const refusalMs = 200;

export interface ProxiedBroker {
  node: string;
  port: number;
  /** Of a link whose connections do not count as those of the service. */
  untappedPort: number;
}

/** @returns an address for each broker, which exists until `signal` aborts */
export async function openBootstrapPorts(
  brokers: readonly ProxiedBroker[],
  processes: Pick<Abilities['processes'], 'watch'>,
  signal: AbortSignal,
): Promise<string[]> {
  const ports = await Promise.all(brokers.map((broker) => openPort(broker, signal)));
  processes
    .watch(({ node, running }) => {
      if (!running) ports.find((each) => each.node === node)?.refuseUntilBack();
    }, signal)
    // The observers of the run report an engine that fails.
    .catch(() => {});
  return ports.map(({ address }) => address);
}

async function openPort(
  { node, port, untappedPort }: ProxiedBroker,
  signal: AbortSignal,
): Promise<{ node: string; address: string; refuseUntilBack(): void }> {
  const server = createServer({ noDelay: true }, (client) => forward(client, port)).unref();
  await once(server.listen({ host, port: 0 }), 'listening');
  signal.addEventListener('abort', () => server.close());
  const own = (server.address() as AddressInfo).port;
  // Another connection of this machine can have taken the port for a moment.
  const reopen = async (): Promise<boolean> =>
    (await isListening(untappedPort)) &&
    !signal.aborted &&
    (await once(server.listen({ host, port: own }), 'listening').then(Boolean, () => false));
  return {
    node,
    address: `${host}:${own}`,
    refuseUntilBack() {
      if (!server.listening) return;
      server.close();
      waitUntil(reopen, { atMostMs: Infinity, pollMs: refusalMs, signal }).catch(() => {});
    },
  };
}

function forward(client: Socket, port: number): void {
  const proxy = connect({ host, port, noDelay: true });
  pipeline(client, proxy, () => {});
  pipeline(proxy, client, () => {});
}

/** A busy proxy can close a connection late, so one that stays open is not enough. */
async function isListening(port: number): Promise<boolean> {
  for (let attempt = 0; attempt < 3; attempt++) {
    const socket = connect({ host, port, timeout: refusalMs }).resume();
    const hasStayedOpen = await new Promise<boolean>((resolve) => {
      socket.on('timeout', () => resolve(true));
      socket.on('error', () => {}).on('close', () => resolve(false));
    });
    socket.destroy();
    if (!hasStayedOpen) return false;
  }
  return true;
}
