/**
 * Tells what each service of a project is for. A program of the team is built from the repository, or has an
 * image that is no known product. It is a job if it runs once, and otherwise an application.
 */

import { getCommand, getImageName } from '../../../kafka/setup/compose/kafka-services.ts';
import type { ProjectKafka } from './brokers.ts';
import type { ComposeModel, ComposeService } from './model.ts';
import { findAddresses, listKafkaAddresses, listSettings } from './settings.ts';

/**
 * A `tool` is for people, such as a user interface or monitoring. A `server` is a product that applications
 * may need, such as a schema registry. `connect` is a Connect worker.
 */
export type Role = 'store' | 'job' | 'tool' | 'connect' | 'server' | 'application';

export const userInterface =
  /(^|\/)(kafka-ui|akhq|kafdrop|kowl|kouncil|cmak|kafka-manager|(redpandadata|vectorized)\/console|conduktor-console|cp-enterprise-control-center(-next-gen)?|(debezium|schema-registry|kafka-topics|kafka-connect)-ui|temporalio\/ui|adminer|pgadmin4|pgweb|pghero|phpmyadmin|mongo-express|redisinsight|redis-commander|grafana|kibana|opensearch-dashboards)([:@]|$)/;
const loadGenerator = /^(locust|k6|load[-_]?gen(erator)?)$/;
export const telemetryAgent =
  /opentelemetry-collector|otel-?col|datadog(hq)?\/agent|cadvisor|node-exporter|promtail|grafana\/(agent|alloy)|(file|metric)beat/;

export const isLoadGenerator = (name: string, service: ComposeService): boolean =>
  [name, getImageName(service)].some((each) => loadGenerator.test(each));

const storeImage =
  /postgres|postgis|timescale|pgvector|mysql|mariadb|clickhouse|^(mongo|cassandra|scylla|(elastic|open)search$|redis|valkey|cockroach|mssql|couch(db|base)|neo4j|influxdb)/;
const besideStore =
  /exporter|express|postgrest|connect|keeper|backup|admin|-ui$|sink|writer|consumer|insight|commander/;

/** @returns the name of its product; undefined if it is no known database */
export function findStoreKind(service: ComposeService): string | undefined {
  // A database with the team's own schema is often built from a folder of its name.
  const ofFolder = /\/(postgres(ql)?|mysql|mariadb|clickhouse)$/.exec(String(service.build?.context))?.[1];
  const kind = /\/mssql\//.test(service.image ?? '') ? 'mssql' : getImageName(service) || (ofFolder ?? '');
  return storeImage.test(kind) && !besideStore.test(kind) ? kind : undefined;
}

const jobName =
  /(^|[-_])(init\w*|setup|seed(er)?|provision\w*|migrat(e|or|ions?)|tests?|e2e|wait)($|[-_])|creat\w+[-_]?topics?|topics?[-_]?creat/;
const jobCommand = /kafka-topics|\brpk topic/;
/** With a command of their own, these images run a script, or wait for somebody to open a shell. */
const clientImage =
  /^(kafka(-native)?|cp-(enterprise-)?kafka|cp-server|redpanda|(cp-)?k(afka)?cat|curl|flyway|liquibase)$|-cli$/;
const idleCommand = /(sleep (infinity|\d{4,}\w?)|tail -[fF] \/dev\/null)$|^(\/bin\/)?(ba)?sh$/;
const toolName = /(^|[-_])(ui|gui|console|dashboards?|exporter|monitor(ing)?|manager|magic|viewer)($|[-_\d])/;
/** The team's own programs have such words too, as in order-manager, so these also name what they show. */
const kafkaToolName = /(kafka|lag|jmx|metrics)[-_]?(ui|exporter|console|manager|monitor)/;
const monitorImage = /^(prometheus|kminion|burrow|jaeger.*|zipkin.*|loki|tempo)$/;
/** They publish infrastructure. A team's application may still run on their image of a language. */
const vendorImage =
  /(^|\/)(confluentinc|bitnami\w*|debezium|apache|apicurio|strimzi|redpandadata|landoop|lensesio|conduktor|jaegertracing|elastic|docker\.elastic\.co|minio|keycloak|localstack)\/(?!(python|node|java|golang|ruby|php|dotnet)\b)/;
const serverImage = /schema-?registry|karapace|kafka-rest|ksql|zookeeper|^(logstash|nginx|traefik)$/;

export const isBuilt = (service: ComposeService, { services }: ComposeModel): boolean =>
  Object.values(services).some(
    (each) => each.build && (each === service || (each.image !== undefined && each.image === service.image)),
  );

/** Not for the brokers, which `findKafka` finds. */
export function classifyService(name: string, model: ComposeModel): Role {
  const service = model.services[name]!;
  const { image = '' } = service;
  const imageName = getImageName(service);
  const command = getCommand(service);
  const isOwn = isBuilt(service, model);
  const isAwaited = Object.values(model.services).some(({ depends_on }) =>
    JSON.stringify(depends_on?.[name] ?? {}).includes('service_completed_successfully'),
  );
  if (isAwaited) return 'job';
  if (userInterface.test(image) || telemetryAgent.test(image) || isLoadGenerator(name, service))
    return 'tool';
  if (kafkaToolName.test(`${name} ${imageName}`) || monitorImage.test(imageName)) return 'tool';
  if (isConnectWorker(service)) return 'connect';
  const isStore = findStoreKind(service) !== undefined;
  // A database for tests is still a database, but a job can use its image for the client program.
  if (jobName.test(name) && !(isStore && command === '')) return 'job';
  if (isStore) return 'store';
  if (jobCommand.test(command) || idleCommand.test(command) || (!isOwn && clientImage.test(imageName)))
    return 'job';
  if (isOwn) return 'application';
  if (toolName.test(imageName) && !hasConsumerGroup(service)) return 'tool';
  return vendorImage.test(image) || serverImage.test(imageName) ? 'server' : 'application';
}

export const hasConsumerGroup = (service: ComposeService): boolean =>
  [Object.keys(service.environment ?? {}), getCommand(service).match(/--[\w.-]+/g) ?? []]
    .flat()
    .some((name) => /consumer.?group|group.?id|kafka.group/i.test(name));

const isConnectWorker = (service: ComposeService): boolean =>
  Object.keys(service.environment ?? {}).some((name) =>
    /CONNECT_BOOTSTRAP_SERVERS$|CONFIG_STORAGE_TOPIC$/.test(name),
  ) ||
  getCommand(service).includes('connect-distributed') ||
  // The image alone is not enough: Redpanda Connect is another product.
  (getImageName(service).endsWith('connect') && 'BOOTSTRAP_SERVERS' in (service.environment ?? {}));

/** The services with one of the roles, without the nodes of Kafka. */
export const listServices = (model: ComposeModel, kafka: ProjectKafka, ...roles: Role[]): string[] =>
  Object.keys(model.services).filter(
    (name) =>
      ![...kafka.brokers, ...kafka.quorum].includes(name) && roles.includes(classifyService(name, model)),
  );

/** Whether it depends on a broker, or has the address of one. */
export function namesKafka(name: string, model: ComposeModel, { brokers, hostNames }: ProjectKafka): boolean {
  const service = model.services[name]!;
  const settings = listSettings(service, model);
  return (
    brokers.some((broker) => broker in (service.depends_on ?? {})) ||
    findAddresses(settings, hostNames).length > 0 ||
    listKafkaAddresses(settings).length > 0 ||
    settings.some(({ place, text }) => /(host|broker|server)s?$/i.test(place) && hostNames.includes(text))
  );
}
