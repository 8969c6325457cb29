/** Reads which services of a Compose project use Kafka, and what their settings say about topics. */

import { getCommand } from '../../../kafka/setup/compose/kafka-services.ts';
import type { ProjectKafka } from './brokers.ts';
import type { ComposeModel, ComposeService } from './model.ts';
import { classifyService, hasConsumerGroup, isBuilt, listServices, namesKafka } from './roles.ts';
import { listSettings, listWords } from './settings.ts';

export interface Topic {
  name: string;
  /** The variable, option or file that names it. */
  place: string;
  use: 'input' | 'output' | 'dead-letters' | 'unknown';
}

export interface Client {
  name: string;
  service: ComposeService;
  /** The words of its settings and its dependencies, among which are the hosts that it uses. */
  words: ReadonlySet<string>;
  topics: Topic[];
  hasGroup: boolean;
  /** The project builds its image. */
  isBuilt: boolean;
  isConnect: boolean;
  /** It writes the changes of a database to Kafka. */
  isSource?: boolean;
}

/** The applications and Connect workers that name Kafka. Those of profiles count only without others. */
export const listClients = (model: ComposeModel, kafka: ProjectKafka): Client[] =>
  describeClients(
    listServices(model, kafka, 'application', 'connect').filter((name) => namesKafka(name, model, kafka)),
    model,
  );

/** The applications that may have the address of Kafka in their code. */
export const listBuiltApplications = (model: ComposeModel, kafka: ProjectKafka): Client[] =>
  describeClients(listServices(model, kafka, 'application'), model).filter((each) => each.isBuilt);

function describeClients(names: readonly string[], model: ComposeModel): Client[] {
  const clients = names.map((name): Client => {
    const service = model.services[name]!;
    const isConnect = classifyService(name, model) === 'connect';
    return {
      name,
      service,
      words: new Set([...Object.keys(service.depends_on ?? {}), ...listWords(listSettings(service, model))]),
      topics: isConnect ? [] : listNamedValues(service).flatMap(([place, value]) => readTopics(place, value)),
      hasGroup: hasConsumerGroup(service),
      isBuilt: isBuilt(service, model),
      isConnect,
    };
  });
  const started = clients.filter(({ service }) => service.profiles === undefined);
  return started.length > 0 ? started : clients;
}

function listNamedValues(service: ComposeService): [string, string][] {
  const options = getCommand(service).matchAll(/(--[\w.-]+)[ =]([^\s-]\S*)/g);
  const all = [...Object.entries(service.environment ?? {}), ...Array.from(options, (each) => each.slice(1))];
  return all.flatMap(([place, value]) => (place && value ? [[place, value] as [string, string]] : []));
}

const useWords = [
  ['dead-letters', /\b(dlq|dlt|dead ?letters?)\b/],
  ['input', /\b(input|incoming|inbound|source|consumer?)\b|\bin topic|topics? in$/],
  ['output', /\b(output|outgoing|outbound|sink|target|destination|producer?)\b|\bout topic|topics? out$/],
] as const;

function readTopics(place: string, value: string): Topic[] {
  const words = place.toLowerCase().replaceAll(/[_.-]/g, ' ');
  const isTopic = /\btopics?( (name|in|out|input|output|dlq))?$/.test(words);
  if (!isTopic || /^(true|false|\d+)$/i.test(value) || !/^[\w.-]+(, *[\w.-]+)*$/.test(value)) return [];
  const use = useWords.find(([, pattern]) => pattern.test(words))?.[0] ?? 'unknown';
  return value.split(/, */).map((name) => ({ name, place, use }));
}

export const listTopics = (clients: readonly Client[], use: Topic['use']): Topic[] => [
  ...new Map(
    clients
      .flatMap(({ topics }) => topics)
      .filter((each) => each.use === use)
      .map((each) => [each.name, each]),
  ).values(),
];
