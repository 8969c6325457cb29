import { createInterface } from 'node:readline';
import { PassThrough, type Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type Docker from 'dockerode';
import type { Helpers } from '../../model/cluster/abilities/surroundings.ts';
import type { Topology } from '../../model/cluster/topology.ts';
import { containerName } from './container.ts';
import { clusterLabel } from './engine/ownership.ts';
import { exitEvents } from './engine/traits.ts';

const engineStopsWithinMs = 1_500;

/** Watches Toxiproxy, the host containers of the nodes, and the Docker engine. */
export function watchHelpers(docker: Docker, cluster: string, topology: Topology): Helpers {
  const names = new Map([
    [containerName(cluster, 'toxiproxy'), 'Toxiproxy'],
    ...topology.nodes.map(
      ({ name }) => [containerName(cluster, `${name}-host`), `the host container of ${name}`] as const,
    ),
  ]);
  return {
    async watch(fail) {
      const filters = { label: [`${clusterLabel}=${cluster}`], event: exitEvents };
      const events = (await docker.getEvents({ filters: JSON.stringify(filters) })) as Readable;
      const lines = new PassThrough();
      const engineGone = () => {
        fail('the Docker engine stopped');
        lines.end();
      };
      events.once('end', engineGone).once('error', engineGone).once('close', engineGone).pipe(lines);
      createInterface({ input: lines }).on('line', async (line) => {
        const { name, exitCode } = JSON.parse(line).Actor.Attributes as { name: string; exitCode: string };
        const helper = names.get(name);
        if (helper === undefined) return;
        // An engine that stops also ends its containers. It refuses requests soon afterwards.
        await sleep(engineStopsWithinMs, undefined, { ref: false });
        await docker.ping().then(() => fail(`${helper} died (exit code ${exitCode})`), engineGone);
      });
      return { [Symbol.dispose]: () => void events.destroy() };
    },
  };
}
