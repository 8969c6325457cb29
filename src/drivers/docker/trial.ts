import type Docker from 'dockerode';
import { measureOffset, type Offset } from '../../model/cluster/clock-offset.ts';
import { newClusterId } from './boot.ts';
import { removeCluster } from './engine/leftovers.ts';
import { startSensor } from './engine/sensor.ts';
import { startToxiproxy } from './toxiproxy-server.ts';

/**
 * Starts a container, reaches its port, reads its clock, and removes it.
 * @throws Error from the step that failed
 */
export async function tryEngine(
  docker: Docker,
  toxiproxyImage: string,
): Promise<{ isRelayed: boolean; offset: Offset }> {
  const id = newClusterId();
  try {
    const server = await startToxiproxy(docker, id, toxiproxyImage);
    using sensor = await startSensor(server);
    return { isRelayed: server.relay !== undefined, offset: await measureOffset(sensor) };
  } finally {
    await removeCluster(docker, id);
  }
}
