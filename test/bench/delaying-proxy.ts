/** A TCP proxy that makes a broker on this machine seem far away. */
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { host } from '../live/real-world/kafka-process.ts';

export async function startDelayingProxy(
  port: number,
  targetPort: number,
  roundTripMs: number,
): Promise<Disposable> {
  // Timers with the same delay fire in the order in which they were set, so the bytes stay in order.
  const forward = (from: Socket, to: Socket) => {
    from.on('data', (data) => setTimeout(() => to.write(data), roundTripMs / 2));
    from.on('close', () => setTimeout(() => to.end(), roundTripMs / 2));
    from.on('error', () => {});
  };
  const server = createServer({ noDelay: true }, (client) => {
    const broker = connect({ host, port: targetPort, noDelay: true });
    forward(client, broker);
    forward(broker, client);
  });
  await once(server.listen(port, host), 'listening');
  return { [Symbol.dispose]: () => void server.close() };
}
