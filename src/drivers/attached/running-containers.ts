/** The running containers of an engine as plain data: where they listen, and what others call them. */
import { lookup } from 'node:dns/promises';
import { networkInterfaces } from 'node:os';
import type Docker from 'dockerode';
import { ownerLabel } from '../docker/engine/ownership.ts';
import { executeIn } from '../docker/execute.ts';

export interface RunningContainer {
  id: string;
  name: string;
  image: string;
  startedAtMs: number;
  /**
   * Kafka's `process.roles`, if an environment variable sets it, as in the images of Apache, Confluent and
   * Bitnami.
   */
  processRoles: string | undefined;
  /**
   * Containers with the same value have the same ports: `host`, or the id of the container that has the
   * network.
   */
  ports: string;
  published: readonly { hostIp: string; hostPort: number; port: number }[];
  /** Its names and addresses in each network, by the id of the network. */
  names: ReadonlyMap<string, ReadonlySet<string>>;
}

/** Without those of kafka-chaos, which join the networks of nodes. */
export async function listRunning(docker: Docker): Promise<RunningContainer[]> {
  const running = (await docker.listContainers()).filter(({ Labels }) => !(ownerLabel in Labels));
  // A container may end meanwhile.
  const inspected = await Promise.allSettled(running.map(({ Id }) => docker.getContainer(Id).inspect()));
  return readContainers(inspected.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : [])));
}

/** What the container needs of Docker's answer. */
export type Inspected = Pick<Docker.ContainerInspectInfo, 'Id' | 'Name'> & {
  Config: Pick<Docker.ContainerInspectInfo['Config'], 'Image'> & { Env?: string[] | null };
  State: Pick<Docker.ContainerInspectInfo['State'], 'StartedAt'>;
  HostConfig: Pick<Docker.HostConfig, 'NetworkMode'>;
  NetworkSettings: Pick<Docker.ContainerInspectInfo['NetworkSettings'], 'Ports'> & {
    Networks: Record<string, Partial<Docker.NetworkInfo>>;
  };
};

export function readContainers(inspected: readonly Inspected[]): RunningContainer[] {
  return inspected.map((own) => {
    const mode = own.HostConfig.NetworkMode ?? '';
    const joined = mode.startsWith('container:') ? mode.slice('container:'.length) : undefined;
    const { Id, Name, NetworkSettings } = inspected.find((each) => each.Id === joined) ?? own;
    return {
      id: own.Id,
      name: nameOf(own),
      image: own.Config.Image,
      startedAtMs: Date.parse(own.State.StartedAt),
      processRoles: own.Config.Env?.find((each) => /^KAFKA_(CFG_)?PROCESS_ROLES=/.test(each))?.split('=')[1],
      ports: mode === 'host' ? 'host' : Id,
      published: Object.entries(NetworkSettings.Ports ?? {}).flatMap(([port, bindings]) =>
        (bindings ?? []).map(({ HostIp, HostPort }) => ({
          hostIp: HostIp ?? '',
          hostPort: Number(HostPort),
          port: Number.parseInt(port, 10),
        })),
      ),
      names: new Map(
        Object.entries(NetworkSettings.Networks).map(([network, settings]) => [
          settings.NetworkID ?? network,
          namesIn(network, nameOf({ Name }), settings),
        ]),
      ),
    };
  });
}

const nameOf = ({ Name }: Pick<Inspected, 'Name'>) => Name.replace(/^\//, '');

/** In these, Docker's DNS knows no names. */
const networksWithoutNames = ['bridge', 'host', 'none'];

/** Without a network of its own, a container has empty addresses, which name nobody. */
function namesIn(network: string, name: string, settings: Partial<Docker.NetworkInfo>): Set<string> {
  // Newer engines have the host name only in DNSNames.
  const { Aliases, DNSNames, IPAddress, GlobalIPv6Address } = settings as typeof settings & {
    DNSNames?: string[] | null;
  };
  const names = networksWithoutNames.includes(network)
    ? []
    : [name, ...((Aliases as string[] | null) ?? []), ...(DNSNames ?? [])];
  const all = [...names, ...names.map((each) => `${each}.${network}`), IPAddress, GlobalIPv6Address];
  return new Set(all.filter((each): each is string => Boolean(each)));
}

/**
 * Whether a process of this container listens on a port. Other containers, or the machine, may have the same
 * ports.
 * @param isAlone whether nobody else has them
 */
export async function isListening(
  docker: Docker,
  { id }: Pick<RunningContainer, 'id'>,
  port: number,
  isAlone: boolean,
): Promise<boolean> {
  const command = 'cat /proc/net/tcp /proc/net/tcp6; ls -l /proc/[0-9]*/fd';
  const { stdout } = await executeIn(docker.getContainer(id), ['sh', '-c', command]).catch(() => ({
    stdout: '',
  }));
  return findListener(stdout, port, isAlone);
}

/** @param text the tables of the kernel, and then the open files of the container's processes */
export function findListener(text: string, port: number, isAlone: boolean): boolean {
  const wanted = port.toString(16).toUpperCase().padStart(4, '0');
  // The state 0A means that a socket listens. The tenth field is its inode.
  const sockets = text.matchAll(/^ *\d+: [\dA-F]+:([\dA-F]{4}) \S+ 0A(?: +\S+){5} +(\d+)/gm);
  return Array.from(sockets).some(
    ([, found, inode]) => found === wanted && (isAlone || text.includes(`socket:[${inode}]`)),
  );
}

/** The addresses of a host, and whether the ports that containers publish are there. */
export interface Host {
  addresses: readonly string[];
  hasPublishedPorts: boolean;
}

export async function findHost(docker: Docker, host: string): Promise<Host> {
  const resolve = async (name: string) =>
    (await lookup(name, { all: true }).catch(() => [])).map(({ address }) => address);
  const addresses = await resolve(host);
  const ownAddresses = Object.values(networkInterfaces()).flatMap((each) =>
    (each ?? []).map(({ address }) => address),
  );
  const isOwn = (address: string) => address.startsWith('127.') || ownAddresses.includes(address);
  // The engine of CI is often on another machine.
  const { host: engine } = docker.modem as { host?: string };
  const ofEngine = engine === undefined ? [] : await resolve(engine);
  const isOfEngine =
    ofEngine.length === 0 || ofEngine.some(isOwn) ? isOwn : (each: string) => ofEngine.includes(each);
  return {
    addresses,
    hasPublishedPorts: host === 'host.docker.internal' || addresses.some(isOfEngine),
  };
}
