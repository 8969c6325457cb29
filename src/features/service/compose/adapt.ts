/** Changes what a service assumes about the services that are not in the copy. */

import { getCommand } from '../../../kafka/setup/compose/kafka-services.ts';
import type { ProjectKafka } from './brokers.ts';
import type { ComposeModel, ComposeService } from './model.ts';

export function adaptService(
  name: string,
  { services }: ComposeModel,
  kafka: ProjectKafka,
  started: readonly string[],
): ComposeService {
  let service = allowExistingTopics(services[name]!);
  const broker = kafka.brokers.find((each) => service.network_mode === `service:${each}`);
  if (broker !== undefined) service = leaveNetwork(service, broker, services[broker]!, kafka.ports);
  const builders = Object.entries(services).filter(
    ([, { build, image, profiles }]) => build && !profiles && image === service.image,
  );
  if (service.build || builders.length === 0 || builders.some(([each]) => started.includes(each)))
    return service;
  return { ...service, build: builders[0]![1].build };
}

/** `volumes_from` cannot name a service that is not in the copy, so its mounts are written out. */
export function inheritVolumes(model: ComposeModel, replaced: readonly string[]): ComposeModel {
  const inherit = (service: ComposeService): ComposeService => {
    const { volumes = [], volumes_from: sources = [] } = service;
    const gone = sources.filter((source) => replaced.includes(source.split(':')[0]!));
    if (gone.length === 0) return service;
    const inherited = gone.flatMap((source) => {
      const [name, mode] = source.split(':');
      const mounts = model.services[name!]!.volumes ?? [];
      return mounts.map((mount) => (mode === 'ro' ? { ...mount, read_only: true } : mount));
    });
    return {
      ...service,
      volumes: [...new Map([...inherited, ...volumes].map((mount) => [mount.target, mount])).values()],
      volumes_from: sources.filter((source) => !gone.includes(source)),
    };
  };
  const services = Object.entries(model.services).map(([name, service]) => [name, inherit(service)]);
  return { ...model, services: Object.fromEntries(services) };
}

/** Before Kafka 2.6, which is Confluent's 6.0, the tool refuses the option with a bootstrap server. */
const oldTools = /cp-[\w-]+:[3-5]\.|kafka:(2\.1\d-)?([01]\.|2\.[0-5]\b)/;

/** The topics of the test exist before a job can create them. */
function allowExistingTopics(service: ComposeService): ComposeService {
  const command = getCommand(service);
  if (!command.includes('kafka-topics') || command.includes('--if-not-exists')) return service;
  if (oldTools.test(service.image ?? '')) return service;
  const addOption = (word: string): string | string[] =>
    word === '--create'
      ? [word, '--if-not-exists']
      : word.replaceAll(/kafka-topics(\\\n|[^\n;&|])*?\s--create\b/g, '$& --if-not-exists');
  return {
    ...service,
    ...(service.entrypoint && { entrypoint: service.entrypoint.flatMap(addOption) }),
    ...(service.command && { command: service.command.flatMap(addOption) }),
  };
}

/** The gateway has a route out of the project, so no service may share its network. */
function leaveNetwork(
  { network_mode: _, ...service }: ComposeService,
  broker: string,
  { networks = {} }: ComposeService,
  ports: readonly number[],
): ComposeService {
  const local = new RegExp(`(localhost|127\\.0\\.0\\.1)(?=[: /](${ports.join('|')})\\b)`, 'g');
  return {
    ...JSON.parse(JSON.stringify(service).replaceAll(local, broker)),
    networks: Object.fromEntries(Object.keys(networks).map((network) => [network, null])),
  };
}
