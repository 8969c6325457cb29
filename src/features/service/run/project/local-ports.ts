/** Lets a command on this machine reach the copy of a project at the ports that the original publishes. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { StartError } from '../../../../base/errors.ts';
import { waitUntil } from '../../../../base/promises.ts';
import { formatDuration } from '../../../../base/text/words.ts';
import { holdPorts, type LocalPort } from '../../compose/published-ports.ts';
import type { UrlGateway } from './gateway.ts';

const host = '127.0.0.1';
const startsWithinMs = 180_000;
/** The gateway accepts every connection, and resets it within this time if the service does not listen. */
const resetWithinMs = 500;

/** The gateway passes on any protocol over TCP. */
const toUrl = ({ service, target }: LocalPort): string => `http://${service}:${target}`;

export const listPortUrls = (ports: readonly LocalPort[]): string[] =>
  ports.filter(({ leadsTo }) => leadsTo === 'copy').map(toUrl);

/**
 * @param brokers their addresses on this machine
 * @throws UsageError if a port is taken
 */
export function serveLocalPorts(
  ports: readonly LocalPort[],
  gateway: Pick<UrlGateway, 'toLocalUrl'> | undefined,
  brokers: readonly string[],
): Promise<Disposable> {
  let turn = 0;
  return holdPorts(ports, (client, local) => {
    if (local.leadsTo === 'nothing') return void client.destroy();
    if (local.leadsTo === 'copy')
      return void forward(client, [new URL(gateway!.toLocalUrl(toUrl(local))).host]);
    // A frozen broker accepts connections too, so the next attempt begins with another one.
    turn = (turn + 1) % brokers.length;
    void forward(client, [...brokers.slice(turn), ...brokers.slice(0, turn)]);
  });
}

/** Uses the first address that accepts the connection. */
async function forward(client: Socket, addresses: readonly string[]): Promise<void> {
  client.on('error', () => {});
  for (const address of addresses) {
    const server = connect({ host, port: Number(address.split(':').at(-1)), noDelay: true });
    if (!(await once(server, 'connect').catch(() => false))) continue;
    if (client.destroyed) return void server.destroy();
    pipeline(client, server, () => {});
    pipeline(server, client, () => {});
    return;
  }
  // Client libraries treat a reset like a refusal, but an orderly close differently.
  if (!client.destroyed) client.resetAndDestroy();
}

/**
 * A command has no `depends_on`, and in development its database is already running.
 * @throws StartError if the service does not listen at any of its ports
 */
export async function waitForService(
  service: string,
  ports: readonly LocalPort[],
  signal: AbortSignal,
): Promise<void> {
  const own = ports.filter((each) => each.service === service);
  const hasOpenPort = async (): Promise<boolean> => (await Promise.all(own.map(isOpen))).includes(true);
  if (await waitUntil(hasOpenPort, { atMostMs: startsWithinMs, pollMs: 250, signal })) return;
  throw new StartError(
    `${service} did not accept connections at port ${own.map(({ target }) => target).join(', ')} within ${formatDuration(startsWithinMs)}`,
  );
}

async function isOpen({ port }: LocalPort): Promise<boolean> {
  const socket = connect({ host, port });
  const closed = once(socket.resume(), 'close').catch(() => {});
  const isKept = await Promise.race([closed.then(() => false), sleep(resetWithinMs, true)]);
  socket.destroy();
  return isKept;
}
