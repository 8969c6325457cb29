/** Chooses the services that a record passes. If several are equally likely, the team chooses. */
import { shortenList } from '../../../base/text/words.ts';
import { type Client, listTopics, type Topic } from '../../../features/service/compose/clients.ts';
import type { ComposeModel } from '../../../features/service/compose/model.ts';
import type { Line } from './line.ts';

export interface Connector {
  path: string;
  /** The file has a name and a `config`, instead of only the settings. */
  isWrapped: boolean;
  isSink: boolean;
  /** The services that it names. */
  hosts: string[];
  topics: Topic[];
}

export interface Flow {
  model: ComposeModel;
  clients: readonly Client[];
  /** Empty if it is unknown. Without `clients`, the service is a command. */
  chain: readonly Client[];
}

interface Choice {
  chain: Client[];
  line: Line;
}

/** The strongest comes first. */
const consumerSigns: readonly [string, (client: Client) => boolean][] = [
  ['has the settings of a consumer', (each) => each.hasGroup || listTopics([each], 'input').length > 0],
  [
    'has the name of a consumer',
    ({ name }) =>
      /worker|consumer(?![-_]?(service|api))|listener|subscriber|processor|ingester|sink|streams/.test(name),
  ],
  ['is built from your code', ({ isBuilt }) => isBuilt],
  ['publishes no port', ({ service }) => !service.ports?.length],
];

const producerName = /producer|publisher|generator|simulator|emulator/;

const choose = (chain: Client[], guess: string): Choice => ({
  chain,
  line: { key: 'service', value: chain.length === 1 ? chain[0]!.name : chain.map(({ name }) => name), guess },
});

export function chooseChain(found: readonly Client[], connectors: readonly Connector[]): Choice {
  const clients = found.map((each) => (each.isConnect ? addConnectors(each, connectors) : each));
  if (clients.length === 1) return choose(clients, 'no other application seems to use Kafka');
  const linked = followTopics(clients);
  if (linked.length > 1) return choose(linked, 'the output topic of each is the input topic of the next');

  const sources = clients.filter(({ isSource }) => isSource);
  let likely = clients.filter(({ isSource }) => !isSource);
  for (const [sign, hasSign] of consumerSigns) {
    if (!likely.some(hasSign)) continue;
    const isNarrowed = !likely.every(hasSign);
    likely = likely.filter(hasSign);
    if (likely.length === 1 && !producerName.test(likely[0]!.name)) {
      const reasons = [
        ...sources.map(({ name }) => `${name} runs a source connector`),
        `${likely[0]!.name} ${sign}`,
      ];
      return choose([...sources, ...likely], reasons.join(', and '));
    }
    // A weaker sign does not say which of several consumers matters.
    if (isNarrowed) break;
  }
  const others = clients.filter(({ name }) => !producerName.test(name));
  if (others.length === 1) return choose(others, 'the other applications have the names of producers');
  const names = shortenList([...new Set([...likely, ...clients])].map(({ name }) => name).join(', '), 20);
  return { chain: [], line: { key: 'service', value: 'SERVICE', fillIn: `these may use Kafka: ${names}` } };
}

const addConnectors = (worker: Client, connectors: readonly Connector[]): Client => ({
  ...worker,
  // The group of a worker is not a consumer group.
  hasGroup: false,
  isSource: connectors.length > 0 && connectors.every(({ isSink }) => !isSink),
  topics: connectors.flatMap(({ topics }) => topics),
  words: new Set([...worker.words, ...connectors.flatMap(({ hosts }) => hosts)]),
});

/** @returns no services if the topics branch, or form several chains */
function followTopics(clients: readonly Client[]): Client[] {
  const consumers = clients.filter((each) => listTopics([each], 'input').length > 0);
  const listNext = (from: Client): Client[] => {
    const written = listTopics([from], 'output').map(({ name }) => name);
    return consumers.filter((to) => listTopics([to], 'input').some(({ name }) => written.includes(name)));
  };
  const followers = consumers.flatMap(listNext);
  const chain = new Set(consumers.filter((each) => !followers.includes(each) && listNext(each).length > 0));
  if (chain.size > 1) return [];
  for (const client of chain) {
    const next = listNext(client);
    if (next.length > 1) return [];
    if (next[0]) chain.add(next[0]);
  }
  return [...chain];
}
