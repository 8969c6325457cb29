/** The ports that a project publishes, at which a command on the team's machine expects its services. */

import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { UsageError } from '../../../base/errors.ts';
import { joinWithAnd } from '../../../base/text/words.ts';
import type { ProjectKafka } from './brokers.ts';
import type { ComposeModel } from './model.ts';
import { classifyService } from './roles.ts';

interface PublishedPort {
  service: string;
  /** On the team's machine. */
  port: number;
  /** In the container. */
  target: number;
  /** Undefined for all addresses of the machine. */
  host: string | undefined;
}

/** A port that leads to `nothing` must still be free, or else the command could reach the original there. */
export interface LocalPort extends PublishedPort {
  leadsTo: 'copy' | 'kafka' | 'nothing';
}

/** Without the ports whose number the engine chooses, because no command can rely on them. */
export const listPublishedPorts = ({ services }: ComposeModel): PublishedPort[] =>
  Object.entries(services).flatMap(([service, { ports = [] }]) =>
    ports
      .filter(({ published, protocol = 'tcp' }) => protocol === 'tcp' && Number(published) > 0)
      .map(({ published, target, host_ip: host }) => ({
        service,
        target,
        port: Number(published),
        host: host === '0.0.0.0' || host === '::' ? undefined : host,
      })),
  );

/** @throws UsageError if the command cannot reach one of the `used` services, or a port is ambiguous */
export function planLocalPorts(
  model: ComposeModel,
  kafka: ProjectKafka,
  { file, started, used }: { file: string; started: readonly string[]; used: readonly string[] },
): LocalPort[] {
  const all = listPublishedPorts(model).flatMap((each): LocalPort | [] => {
    const { service, target } = each;
    if (started.includes(service)) return { ...each, leadsTo: 'copy' };
    if (kafka.brokers.includes(service) && kafka.ports.includes(target)) return { ...each, leadsTo: 'kafka' };
    return classifyService(service, model) === 'tool' ? [] : { ...each, leadsTo: 'nothing' };
  });
  const unreachable = used.find((name) => all.every(({ service }) => service !== name));
  if (unreachable !== undefined)
    throw new UsageError(
      `${unreachable} publishes no fixed port in ${file}, so your command cannot reach it; add the port that your command uses to its "ports", such as "5432:5432"`,
    );
  // The services of different profiles can share a port.
  return Array.from(Map.groupBy(all, ({ port }) => port).values(), (same) => {
    const [first = same[0]!, ...others] = same.filter(({ leadsTo }) => leadsTo !== 'nothing');
    const rival = others.find(
      ({ service, leadsTo }) => service !== first.service && [leadsTo, first.leadsTo].includes('copy'),
    );
    if (rival === undefined) return first;
    throw new UsageError(
      `${first.service} and ${rival.service} both publish port ${first.port} in ${file}; name only the services that your command needs in --compose-up`,
    );
  });
}

/** `localhost` can mean either. */
const loopbackAddresses = ['127.0.0.1', '::1'];
/** The machine does not have such an address, so nothing else listens there either. */
const missingAddress = ['EADDRNOTAVAIL', 'EAFNOSUPPORT'];

/**
 * Takes the ports on this machine. While they are held, the team's own project cannot start with them, so a
 * command finds only the copy there. A port that leads to nothing is only checked, because the command may
 * listen there itself.
 * @throws UsageError that names all ports that are taken
 */
export async function holdPorts(
  ports: readonly LocalPort[],
  onClient: (client: Socket, port: LocalPort) => void,
): Promise<Disposable> {
  using held = new DisposableStack();
  const taken = new Set<LocalPort>();
  for (const each of ports) {
    const { service, port, leadsTo } = each;
    for (const host of new Set([loopbackAddresses, each.host ?? []].flat())) {
      const server = createServer({ noDelay: true }, (client) => onClient(client, each));
      held.defer(() => server.close());
      await once(server.listen({ host, port }), 'listening').catch(({ code }) => {
        if (code === 'EADDRINUSE') taken.add(each);
        else if (!missingAddress.includes(code))
          throw new UsageError(
            `cannot listen at port ${port}, which ${service} publishes (${code}); if your command does not use that port, add a file to --compose with "services: { ${service}: { ports: !reset [] } }"`,
          );
      });
      if (leadsTo === 'nothing') server.close();
    }
  }
  if (taken.size === 0) return held.move();
  const places = joinWithAnd(Array.from(taken, ({ service, port }) => `localhost:${port} (${service})`));
  throw new UsageError(
    `another program listens at ${places}, so your command would reach that program instead of the copy of your project; stop it for the test, for example with "docker compose stop"`,
  );
}
