/**
 * Takes the published ports of a project on this machine. While they are held, the team's own project cannot
 * start with them, so a command finds only the copy there.
 */
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { UsageError } from '../../../base/errors.ts';
import { joinWithAnd } from '../../../base/text/words.ts';
import type { LocalPort } from './published-ports.ts';

/** `localhost` can mean either. */
const loopbackAddresses = ['127.0.0.1', '::1'];
/** The machine does not have such an address, so nothing else listens there either. */
const missingAddress = ['EADDRNOTAVAIL', 'EAFNOSUPPORT'];

/**
 * A port that leads to nothing is only checked, because the command may listen there itself.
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
