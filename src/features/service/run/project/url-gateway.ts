/**
 * The way from this machine to the URLs of a Compose project. It is separate from the gateway of the brokers,
 * because that one leaves its networks for a moment when a fault changes its address.
 */
import type Docker from 'dockerode';
import { containerName } from '../../../../drivers/docker/container.ts';
import { hostProgram } from '../../../../drivers/docker/links.ts';
import { startWithPorts } from '../../../../drivers/docker/published-ports.ts';
import { startRelay } from '../../../../drivers/docker/relay/relay.ts';
import { findAddress, type GatewayTarget } from './gateway.ts';

export interface UrlGateway extends AsyncDisposable {
  join(network: string): Promise<void>;
  findAddress(network: string): Promise<string>;
  toLocalUrl(url: string): string;
}

const firstPort = 7101;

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
