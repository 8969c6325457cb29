/** Compares the addresses at which services look for Kafka with those at which the gateway answers. */
import { UsageError } from '../../../base/errors.ts';
import { isLoopback } from '../../../base/loopback.ts';
import { getCommand } from '../../../kafka/setup/compose/kafka-services.ts';
import { getAddress, listClosedPorts, type ProjectKafka } from './brokers.ts';
import type { Choice } from './choose.ts';
import { type ComposeModel, listHostNames } from './model.ts';
import {
  type Address,
  findAddresses,
  findOutsideBrokers,
  getLabel,
  listSettings,
  type Setting,
} from './settings.ts';

interface Unserved {
  /** The rest of a sentence about the service. */
  problem: string;
  /** Undefined if the service may well work without the address. */
  remedy?: string | undefined;
}

const downloads =
  /\b(?:(?:go|npm|pnpm|yarn|pip3?|bundle|apt(?:-get)?|confluent-hub) install|npm ci|go mod download|apk add)\b/;

const remedies = {
  registry: 'add a schema registry as a service of its own, or remove the address if it is unused',
  api: 'remove that address',
};

/**
 * @param tested the services that the faults hit
 * @returns the ports for the gateway, and a sentence for each service with an address that stays unanswered
 * @throws UsageError if the test depends on such an address
 */
export function requireAddresses(
  { started, required }: Choice,
  model: ComposeModel,
  kafka: ProjectKafka,
  tested: readonly string[],
): { ports: number[]; warnings: string[] } {
  const all = [...kafka.ports];
  const warnings: string[] = [];
  for (const name of started) {
    const { ports, unserved } = checkAddresses(name, model, kafka, tested.includes(name));
    const fatal = unserved.find(({ remedy }) => remedy !== undefined);
    if (fatal && required.includes(name))
      throw new UsageError(`${name} ${fatal.problem}; in a further file for --compose, ${fatal.remedy}`);
    all.push(...ports);
    const [download] = downloads.exec(getCommand(model.services[name]!)) ?? [];
    if (download)
      warnings.push(
        `${name} runs "${download}" when it starts, but cannot download anything in the test; move that into its image`,
      );
    if (unserved.length > 0) warnings.push(`${name} ${(fatal ?? unserved[0]!).problem}`);
  }
  return { ports: [...new Set(all)], warnings };
}

/** @returns also further ports to serve: a broker can have listeners in its image or in a file */
function checkAddresses(
  name: string,
  model: ComposeModel,
  kafka: ProjectKafka,
  isTested: boolean,
): { ports: number[]; unserved: Unserved[] } {
  const service = model.services[name]!;
  const settings = listSettings(service, model);
  const closed = new Map(kafka.brokers.flatMap((broker) => listClosedPorts(model.services[broker]!)));
  const dialed = findAddresses(settings, kafka.hostNames);
  const isServed = (each: Address): boolean =>
    kafka.ports.includes(each.port) || (!closed.has(each.port) && isBootstrap(each));
  const served = dialed.filter(isServed);
  const open = getAddress(kafka);
  const explain = ({ host, port, place, kind }: Address): Unserved => {
    const start = `has ${host}:${port} in ${place}`;
    const found = closed.get(port);
    if (found === undefined) return { problem: `${start}, where nothing answers in the test` };
    if (found.kind === 'listener')
      return {
        problem: `${start}, which is a ${found.name} listener, but the test cluster answers only without TLS and login`,
        // Shared settings often list every listener.
        remedy: served.some((each) => each.kind === kind) ? undefined : `use ${open} with PLAINTEXT`,
      };
    return {
      problem: `${start}, which is ${found.name}, but the test cluster has only Kafka's own protocol`,
      // Monitoring and shared settings have such an address too, and work without it.
      remedy: kind === 'command' ? remedies[found.kind] : undefined,
    };
  };
  const unserved = dialed.filter((each) => !isServed(each)).map(explain);

  const quorum = kafka.quorum.flatMap((each) => listHostNames(each, model.services[each]!));
  for (const { host, port, place, kind } of findAddresses(settings.filter(asksZooKeeper), quorum)) {
    if (kind !== 'command' && served.length > 0) continue;
    const variable = place.replace('CONNECTION_URL', 'BOOTSTRAP_SERVERS');
    unserved.push({
      problem: `looks for the brokers at ${host}:${port} in ${place}, but the test cluster does not register there`,
      remedy:
        variable === place ? `use the bootstrap server ${open}` : `set ${variable} to PLAINTEXT://${open}`,
    });
  }
  if (kafka.brokers.some((broker) => service.network_mode === `service:${broker}`))
    for (const { host, port, place, kind } of findAddresses(settings, ['localhost', '127.0.0.1']))
      if (kind === 'file' && kafka.ports.includes(port))
        unserved.push({
          problem: `has ${host}:${port} in ${place}, but it cannot share the network of a test broker`,
          remedy: `use ${open}`,
        });
  for (const { host, port, place, kind } of findOutsideBrokers(settings, service, model)) {
    if (kafka.hostNames.includes(host)) continue;
    // Files and shared variables often also have the address for production, or for the team's machine.
    const isLikelyUnused = kind === 'file' || isLoopback(host);
    if (served.length > 0 && isLikelyUnused) continue;
    unserved.push({
      problem: `has ${host}:${port} in ${place}, but the isolated copy of your project cannot reach a broker there`,
      remedy: isTested && served.length === 0 && !isLikelyUnused ? `use ${open}` : undefined,
    });
  }
  return { ports: served.map(({ port }) => port), unserved };
}

function isBootstrap(address: Address): boolean {
  const before = getLabel(address);
  const name = /bootstrap|broker(s|.list| $)|kafka(_(hosts?|servers?|url|addr(ess)?))? /i;
  return name.test(before) && !/https?:|jmx/i.test(before);
}

const asksZooKeeper = ({ place, text }: Setting): boolean =>
  place.endsWith('KAFKASTORE_CONNECTION_URL') ||
  /kafka-(topics|configs|ready)\b.* (--zookeeper|-z)\b/.test(text);
