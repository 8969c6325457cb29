/**
 * Keeps a service away from its real cluster. A service that ignores the addresses in its environment would
 * join its production group, and would look healthy under every fault.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { UsageError } from '../../base/errors.ts';
import { listTree } from '../../base/process-table.ts';
import { listOpenFiles, listSockets, type TcpSocket } from '../../base/tcp-connections.ts';
import { type Access, splitAddress } from '../../model/cluster/access.ts';

/** The usual ports of Apache Kafka, of Amazon MSK, and of Kafka in Docker Compose. */
const usualPorts = '9092,9093,9094,9096,9098,9194,9196,9198,19092,29092';
const portsVariable = 'KAFKA_CHAOS_KAFKA_PORTS';
const minPauseMs = 100;
/** The kernel can need 20 ms to list its sockets, and that time is taken from the measured cluster. */
const pausePerListing = 20;
const maxPauseMs = 1_000;

/**
 * Kills the service as soon as it opens a connection to a Kafka port that does not lead to the test cluster.
 * Only Linux shows these connections.
 * @param onFound is called after the kill
 */
export function guardAgainstOtherClusters(
  service: { listGroups(): number[]; end(signal: 'SIGKILL'): Promise<unknown> },
  { bootstrapServers }: Access,
  onFound: (error: UsageError) => void,
): Disposable {
  const ownPorts = bootstrapServers.map((server) => splitAddress(server).port);
  const ports = (process.env[portsVariable] ?? usualPorts)
    .split(',')
    .map(Number)
    .filter((port) => port > 0 && !ownPorts.includes(port));
  let isWatching = true;
  const watch = async (): Promise<void> => {
    const examined = new Set<string>();
    while (isWatching) {
      const beganMs = performance.now();
      const sockets = await listSockets(process.pid);
      const pauseMs = Math.min(pausePerListing * (performance.now() - beganMs), maxPauseMs);
      const suspects = sockets.filter(
        ({ remotePort, file }) => ports.includes(remotePort) && !examined.has(file),
      );
      for (const { file } of suspects) examined.add(file);
      const found = suspects.length > 0 && (await findOfService(suspects, sockets, service.listGroups()));
      if (found) {
        await service.end('SIGKILL');
        onFound(explainConnection(found));
      }
      await sleep(Math.max(minPauseMs, pauseMs), undefined, { ref: false });
    }
  };
  void watch();
  return {
    [Symbol.dispose]() {
      isWatching = false;
    },
  };
}

async function findOfService(
  suspects: readonly TcpSocket[],
  sockets: readonly TcpSocket[],
  groups: readonly number[],
): Promise<TcpSocket | undefined> {
  const ofService = await listOpenFiles(groups.flatMap(listTree));
  const ofThisProcess = await listOpenFiles([process.pid]);
  // The service may call itself, and kafka-chaos listens at the ports that a Compose file publishes.
  const harmlessPorts = sockets
    .filter(({ remotePort, file }) => remotePort === 0 && (ofService.has(file) || ofThisProcess.has(file)))
    .map(({ localPort }) => localPort);
  const isHarmless = ({ remotePort, getRemoteHost }: TcpSocket): boolean =>
    harmlessPorts.includes(remotePort) && /^127\.|^::1$/.test(getRemoteHost());
  return suspects.find((socket) => ofService.has(socket.file) && !isHarmless(socket));
}

const explainConnection = ({ getRemoteHost, remotePort }: TcpSocket): UsageError =>
  new UsageError(
    `your service was killed, because it connected to port ${remotePort} of ${getRemoteHost()}, which is not the test cluster; let it take its brokers from $KAFKA_BOOTSTRAP_SERVERS. If that port is not Kafka's, list the ports of your real brokers in ${portsVariable}`,
  );
