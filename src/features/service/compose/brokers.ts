import { isIP } from 'node:net';
import { UsageError } from '../../../base/errors.ts';
import { isLoopback } from '../../../base/loopback.ts';
import {
  getCommand,
  getSetting,
  identifyCluster,
  isZooKeeper,
  listBrokers,
  listNodes,
} from '../../../kafka/setup/compose/kafka-services.ts';
import { type ComposeModel, type ComposeService, listHostNames, machineNames } from './model.ts';
import { findOutsideBrokers, listKafkaAddresses, listSettings, type Setting } from './settings.ts';

export interface ProjectKafka {
  /** Empty if the file has none, so that the test cluster is added. */
  brokers: string[];
  /** Its controllers and ZooKeeper servers. */
  quorum: string[];
  hostNames: string[];
  /** Of its listeners without TLS and login. */
  ports: number[];
}

/** The address that messages recommend. */
export const getAddress = ({ hostNames, ports }: ProjectKafka): string => `${hostNames[0]}:${ports[0]}`;

interface Listener {
  port: number;
  protocol: string;
}

const usualHost = 'kafka';
const usualPort = 9092;
function listListeners(service: ComposeService): Listener[] {
  const inCommand = getCommand(service).matchAll(/(?:kafka-addr[ =]|listeners=)(\S+)/g);
  const written = [
    getSetting(service, 'LISTENERS'),
    getSetting(service, 'ADVERTISED_LISTENERS'),
    ...Array.from(inCommand, ([, value]) => value),
  ].join();
  const protocols = getSetting(service, 'LISTENER_SECURITY_PROTOCOL_MAP') ?? '';
  const ofControllers = getSetting(service, 'CONTROLLER_LISTENER_NAMES')?.split(',') ?? ['CONTROLLER'];
  // A listener for the team's machine comes last, because messages recommend the first one.
  const isLocal = ({ port }: Listener): number => Number(written.includes(`localhost:${port}`));
  const listeners = [...written.matchAll(/(?:(\w+):\/\/)?[\w.-]*:(\d+)/g)]
    .filter(([, name = '']) => !ofControllers.includes(name))
    .map(([, name = 'PLAINTEXT', port]) => ({
      port: Number(port),
      protocol: new RegExp(`\\b${name}:(\\w+)`).exec(protocols)?.[1] ?? name,
    }));
  return listeners.length > 0
    ? listeners.sort((a, b) => isLocal(a) - isLocal(b))
    : [{ port: usualPort, protocol: 'PLAINTEXT' }];
}

const isOpen = ({ protocol }: Listener): boolean => !/SSL|SASL/i.test(protocol);

interface ClosedPort {
  kind: 'listener' | 'registry' | 'api';
  name: string;
}

const redpandaApis = [
  { kind: 'registry', name: "Redpanda's schema registry", option: 'schema-registry', port: 8081 },
  { kind: 'api', name: "Redpanda's HTTP proxy", option: 'pandaproxy', port: 8082 },
  { kind: 'api', name: "Redpanda's Admin API", option: 'admin', port: 9644 },
] as const;

/** The ports at which the team's broker is known to answer, and the test cluster does not. */
export function listClosedPorts(broker: ComposeService): [number, ClosedPort][] {
  const command = getCommand(broker);
  const ports = listListeners(broker)
    .filter((listener) => !isOpen(listener))
    .map(({ port, protocol }): [number, ClosedPort] => [port, { kind: 'listener', name: protocol }]);
  for (const api of `${broker.image} ${command}`.includes('redpanda') ? redpandaApis : []) {
    const written = new RegExp(`--${api.option}-addr[ =]\\S+`).exec(command)?.[0].match(/(?<=:)\d+/g);
    for (const port of written ?? [api.port]) ports.push([Number(port), api]);
  }
  return ports;
}

const hasSecurity = ({ place, text }: Setting): boolean =>
  /security.protocol\W+(SASL|SSL)|\b(SASL_\w+|SSL):\/\//i.test(`${place} ${text}`);

/**
 * Without a broker in the file, the test cluster answers where the services look for one.
 * @throws UsageError if they look for it at a service of the file
 */
function addKafka(model: ComposeModel, file: string): ProjectKafka {
  const services = Object.entries(model.services).map(([name, service]) => ({
    service,
    hosts: listHostNames(name, service),
    settings: listSettings(service, model),
  }));
  const dialed = services.flatMap(({ settings }) => listKafkaAddresses(settings)).map(({ host }) => host);
  const unknown = services
    .flatMap(({ hosts }) => hosts)
    .find((host) => [usualHost, ...dialed].includes(host));
  if (unknown !== undefined)
    throw new UsageError(
      `${file} has no Kafka broker to replace, although ${unknown} looks like one; kafka-chaos recognizes a broker by its image, or by KAFKA_ADVERTISED_LISTENERS`,
    );
  const addresses = services
    .filter(({ settings }) => !settings.some(hasSecurity))
    .flatMap(({ service, settings }) => findOutsideBrokers(settings, service, model))
    .filter(({ host }) => !isIP(host) && !isLoopback(host) && !machineNames.some((name) => name === host));
  return {
    brokers: [],
    quorum: [],
    // An address can also be in an image.
    hostNames: [...new Set([...addresses.map(({ host }) => host), usualHost])],
    ports: [...new Set([...addresses.map(({ port }) => port), usualPort])],
  };
}

/** @throws UsageError if a test cluster cannot be the Kafka of the project */
export function findKafka(model: ComposeModel, file: string): ProjectKafka {
  const all = Object.entries(model.services);
  const nodes = listNodes(model);
  const brokers = listBrokers(model);
  const names = brokers.map(([name]) => name);
  if (names.length === 0) return addKafka(model, file);
  const started = brokers.filter(([, { profiles }]) => profiles === undefined);
  if (new Set(started.map(([, service]) => identifyCluster(service))).size > 1)
    throw new UsageError(
      `${file} has several Kafka clusters (${names.join(', ')}), but kafka-chaos can replace only one`,
    );
  const listeners = brokers.flatMap(([, service]) => listListeners(service));
  if (!listeners.some(isOpen))
    throw new UsageError(
      `${names[0]} in ${file} accepts only ${listeners[0]!.protocol}, but the test cluster does not have your certificates and passwords; use a Compose file with a PLAINTEXT listener`,
    );
  const isUsedByKafka = (name: string): boolean =>
    nodes.some(([, node]) => JSON.stringify(node).includes(name));
  const zookeepers = all.filter(([name, service]) => isZooKeeper(service) && isUsedByKafka(name));
  const linkAliases = all
    .flatMap(([, { links = [] }]) => links.map((link) => link.split(':')))
    .flatMap(([name, alias]) => (names.includes(name!) && alias ? alias : []));
  return {
    brokers: names,
    quorum: [...nodes, ...zookeepers].map(([name]) => name).filter((name) => !names.includes(name)),
    hostNames: [...brokers.flatMap(([name, service]) => listHostNames(name, service)), ...linkAliases],
    ports: [...new Set(listeners.filter(isOpen).map(({ port }) => port))],
  };
}
