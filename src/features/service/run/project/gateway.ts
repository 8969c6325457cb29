import type Docker from 'dockerode';
import { containerName, startContainer } from '../../../../drivers/docker/container.ts';
import { gatewayHost, hostProgram } from '../../../../drivers/docker/links.ts';
import { followLog, readableLog, readLog } from '../../../../drivers/docker/logs.ts';
import type { Proxies } from '../../../../drivers/docker/proxies.ts';
import { startWithPorts } from '../../../../drivers/docker/published-ports.ts';
import { startRelay } from '../../../../drivers/docker/relay/relay.ts';
import { isProject, isService, type Topology } from '../../../../model/cluster/topology.ts';
import type { ProjectKafka } from '../../compose/brokers.ts';

export interface GatewayTarget {
  id: string;
  topology: Topology;
  toxiproxyImage: string;
  proxies: Pick<Proxies, 'clientsAddress' | 'relay' | 'serviceLinks'>;
}

interface Gateway extends AsyncDisposable {
  join(network: string): Promise<void>;
  /** Gives up the names of the brokers, and refuses their ports. */
  retire(networks: readonly string[], onDial: () => void): Promise<void>;
  findAddress(network: string): Promise<string>;
  hasSeen(container: Docker.Container): Promise<boolean>;
}

/**
 * The only way out of a Compose project. It answers under the names of the team's brokers, and forwards to
 * Toxiproxy, so the faults of links reach the project too.
 */
export async function startGateway(
  docker: Docker,
  { id, topology, toxiproxyImage: image, proxies }: GatewayTarget,
  kafka: ProjectKafka,
  { project, service }: { project: string; service: string },
  gatewayName = 'gateway',
): Promise<Gateway> {
  const links = topology.links.filter(({ source }) => isProject(source));
  const brokerPorts = links.map(({ port }) => port);
  const tap = isService(links[0]!.source) ? '=tap' : '';
  const toProxy = (port: number): string => `${proxies.clientsAddress}:${port}`;
  const routes = new Map([
    ...kafka.ports.map((port) => [port, `${brokerPorts.map(toProxy).join()}${tap}`] as const),
    ...brokerPorts.map((port) => [port, `${toProxy(port)}${tap}`] as const),
  ]);
  const container = await startContainer(docker, id, gatewayName, {
    Image: image,
    Entrypoint: [hostProgram],
    Cmd: ['gateway', project, service, ...Array.from(routes, (route) => route.join('='))],
    HostConfig: readableLog,
  });
  proxies.serviceLinks.setGateway(container.id);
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
    findAddress: (network) => findAddress(docker, container, network),
    async hasSeen(client) {
      const [log, { NetworkSettings }] = await Promise.all([readLog(container), client.inspect()]);
      return Object.values(NetworkSettings.Networks).some(({ IPAddress }) =>
        log.includes(`client ${IPAddress} `),
      );
    },
    [Symbol.asyncDispose]: () => container.remove({ force: true }),
  };
}

async function findAddress(docker: Docker, container: Docker.Container, network: string): Promise<string> {
  const [{ NetworkSettings }, { Name }] = await Promise.all([
    container.inspect(),
    docker.getNetwork(network).inspect(),
  ]);
  return NetworkSettings.Networks[Name]!.IPAddress;
}

export interface UrlGateway extends AsyncDisposable {
  join(network: string): Promise<void>;
  findAddress(network: string): Promise<string>;
  toLocalUrl(url: string): string;
}

const firstPort = 7101;

/**
 * The way from this machine to the URLs of a Compose project. It is separate from the gateway of the brokers,
 * because that one leaves its networks for a moment when a fault changes its address.
 */
export async function startUrlGateway(
  docker: Docker,
  { id, toxiproxyImage: image, proxies }: GatewayTarget,
  { project, service, urls }: { project: string; service: string; urls: readonly string[] },
): Promise<UrlGateway> {
  const ownPorts = urls.map((_, index) => firstPort + index);
  const routes = urls.map((url, index) => `${ownPorts[index]}=${getAddress(new URL(url))}`);
  await using cleanUp = new AsyncDisposableStack();
  const options = { Image: image, Entrypoint: [hostProgram], Cmd: ['gateway', project, service, ...routes] };
  const { container, publishedPort } = await startWithPorts(docker, id, 'url-gateway', options, ownPorts);
  cleanUp.defer(() => container.remove({ force: true }));
  const ports = ownPorts.map(publishedPort);
  if (proxies.relay !== undefined) {
    const name = 'gateway-relay';
    await startRelay(docker, { cluster: id, image, ports, name });
    cleanUp.defer(() => docker.getContainer(containerName(id, name)).remove({ force: true }));
  }
  const running = cleanUp.move();
  return {
    join: (network) => docker.getNetwork(network).connect({ Container: container.id }),
    findAddress: (network) => findAddress(docker, container, network),
    toLocalUrl(written) {
      const url = new URL(written);
      url.host = `127.0.0.1:${ports[urls.findIndex((each) => new URL(each).host === url.host)]}`;
      return url.href;
    },
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}

const getAddress = ({ hostname, port }: URL): string => `${hostname}:${port || 80}`;
