/**
 * The only way into and out of a Compose project. It answers under the names of the team's brokers, and
 * forwards to Toxiproxy, so the faults of links reach the project too.
 */
import type Docker from 'dockerode';
import { composeProject, type Topology } from '../../../model/cluster/topology.ts';
import type { ProjectKafka } from '../../compose/brokers.ts';
import { containerName, startContainer } from '../container.ts';
import { gatewayHost, hostProgram } from '../links.ts';
import { followLog, readableLog, readLog } from '../logs.ts';
import type { Proxies } from '../proxies.ts';
import { startRelay } from '../relay/relay.ts';
import { publishPorts, waitForPorts } from '../toxiproxy-server.ts';

export interface GatewayTarget {
  id: string;
  topology: Topology;
  toxiproxyImage: string;
  proxies: Pick<Proxies, 'clientsAddress' | 'relay'>;
}

export interface Gateway extends AsyncDisposable {
  join(network: string): Promise<void>;
  /** Gives up the names of the brokers, and refuses their ports. It still forwards the URLs. */
  retire(networks: readonly string[], onDial: () => void): Promise<void>;
  findAddress(network: string): Promise<string>;
  toLocalUrl(url: string): string;
  hasSeen(container: Docker.Container): Promise<boolean>;
}

const firstUrlPort = 7101;

export async function startGateway(
  docker: Docker,
  { id, topology, toxiproxyImage: image, proxies }: GatewayTarget,
  kafka: ProjectKafka,
  { project, service, urls }: { project: string; service: string; urls: readonly string[] },
  gatewayName = 'gateway',
): Promise<Gateway> {
  const brokerPorts = topology.links.flatMap(({ source, port }) => (source === composeProject ? port : []));
  const toProxy = (port: number): string => `${proxies.clientsAddress}:${port}`;
  const urlPorts = urls.map((_, index) => firstUrlPort + index);
  const routes = new Map([
    ...kafka.ports.map((port) => [port, `${brokerPorts.map(toProxy).join()}=tap`] as const),
    ...brokerPorts.map((port) => [port, `${toProxy(port)}=tap`] as const),
    ...urls.map((url, index) => [urlPorts[index]!, getAddress(new URL(url))] as const),
  ]);
  await using cleanUp = new AsyncDisposableStack();
  const { ExposedPorts, HostConfig } = publishPorts(urlPorts);
  const container = await startContainer(docker, id, gatewayName, {
    Image: image,
    Entrypoint: [hostProgram],
    Cmd: ['gateway', project, service, ...Array.from(routes, (route) => route.join('='))],
    ExposedPorts,
    HostConfig: { ...HostConfig, ...readableLog },
  });
  cleanUp.defer(() => container.remove({ force: true }));
  const { publishedPort } = await waitForPorts(container, urlPorts);
  const ports = urlPorts.map(publishedPort);
  if (proxies.relay !== undefined && ports.length > 0) {
    const name = 'gateway-relay';
    await startRelay(docker, { cluster: id, image, ports, name });
    cleanUp.defer(() => docker.getContainer(containerName(id, name)).remove({ force: true }));
  }
  const running = cleanUp.move();
  return {
    async join(network) {
      const EndpointConfig = { Aliases: [gatewayHost, ...kafka.hostNames] };
      await docker.getNetwork(network).connect({ Container: container.id, EndpointConfig });
    },
    async retire(networks, onDial) {
      await container.kill({ signal: 'SIGHUP' });
      for (const network of networks.map((each) => docker.getNetwork(each))) {
        await network.disconnect({ Container: container.id });
        // Docker gives it the same address again, so clients get a refusal there.
        await network.connect({ Container: container.id });
      }
      const follow = async (): Promise<void> => {
        for await (const line of followLog(container)) if (line.includes('old address')) onDial();
      };
      follow().catch(() => {});
    },
    async findAddress(network) {
      const [{ NetworkSettings }, { Name }] = await Promise.all([
        container.inspect(),
        docker.getNetwork(network).inspect(),
      ]);
      return NetworkSettings.Networks[Name]!.IPAddress;
    },
    toLocalUrl(written) {
      const url = new URL(written);
      url.host = `127.0.0.1:${ports[urls.findIndex((each) => new URL(each).host === url.host)]}`;
      return url.href;
    },
    async hasSeen(client) {
      const [log, { NetworkSettings }] = await Promise.all([readLog(container), client.inspect()]);
      return Object.values(NetworkSettings.Networks).some(({ IPAddress }) =>
        log.includes(`client ${IPAddress} `),
      );
    },
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}

const getAddress = ({ hostname, port }: URL): string => `${hostname}:${port || 80}`;
