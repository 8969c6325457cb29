/** Tells which services of a Compose project are nodes of Kafka. */

export interface Service {
  image?: string | undefined;
  command?: string[] | null;
  entrypoint?: string[] | null;
  environment?: Record<string, string | null>;
}

interface Project<Each> {
  services: Record<string, Each>;
}

export const getCommand = ({ entrypoint, command }: Service): string =>
  [entrypoint ?? [], command ?? []].flat().join(' ');

/** "cp-kafka" for confluentinc/cp-kafka:7.9.0. */
export const getImageName = ({ image = '' }: Service): string => image.split('/').at(-1)!.split(/[:@]/)[0]!;

const brokerImage =
  /^(kafka(-native)?|cp-(enterprise-)?kafka|cp-server|zipkin-kafka|confluent-local|redpanda)$/;
const brokerCommand = /kafka-server-start|\/etc\/kafka\/docker\/run|\/kafka\/run\.sh|\bredpanda start\b/;

export const getSetting = ({ environment = {} }: Service, name: string): string | undefined =>
  environment[`KAFKA_CFG_${name}`] ?? environment[`KAFKA_${name}`] ?? undefined;

/** The image alone is not enough: jobs that create topics use it too. */
function isKafkaNode(service: Service): boolean {
  const command = getCommand(service);
  if (brokerCommand.test(command)) return true;
  if (/kafka-topics|\brpk topic/.test(command)) return false;
  const settings = ['ADVERTISED_LISTENERS', 'ADVERTISED_HOST_NAME', 'PROCESS_ROLES'];
  if (settings.some((name) => getSetting(service, name) !== undefined)) return true;
  return brokerImage.test(getImageName(service)) && /^(start\b|$)/.test(command);
}

export const isZooKeeper = (service: Service): boolean =>
  getImageName(service).endsWith('zookeeper') || getCommand(service).includes('zookeeper-server-start');

/** Brokers of one cluster name the same quorum. */
export function identifyCluster(service: Service): string {
  const quorum = getSetting(service, 'CONTROLLER_QUORUM_VOTERS') ?? getSetting(service, 'ZOOKEEPER_CONNECT');
  return (quorum ?? '')
    .split(/\s*,\s*/)
    .sort()
    .join();
}

/** The brokers and the controllers. */
export function listNodes<Each extends Service>({ services }: Project<Each>): [string, Each][] {
  const candidates = Object.entries(services).filter(([, service]) => isKafkaNode(service));
  // A shared env_file gives the settings of the broker to other services, too.
  const certain = candidates.filter(([, service]) => isKafkaNode({ ...service, environment: {} }));
  return candidates.filter(
    ([, { image }]) =>
      certain.length === 0 ||
      brokerImage.test(getImageName({ image })) ||
      certain.some(([, each]) => each.image === image),
  );
}

export const listBrokers = <Each extends Service>(model: Project<Each>): [string, Each][] =>
  listNodes(model).filter(([, service]) => getSetting(service, 'PROCESS_ROLES') !== 'controller');
