import { shortenList } from '../../../base/text/words.ts';
import { type Client, listTopics, type Topic } from '../../../features/service/compose/clients.ts';
import {
  type ComposeModel,
  type ComposeService,
  listHostNames,
} from '../../../features/service/compose/model.ts';
import { listPublishedPorts } from '../../../features/service/compose/published-ports.ts';
import { classifyService, findStoreKind } from '../../../features/service/compose/roles.ts';
import { getImageName } from '../../../kafka/setup/compose/kafka-services.ts';
import type { Flow } from './chain.ts';
import type { Line } from './line.ts';

const httpPorts = [80, 3000, 5000, 8000, 8080, 8888];

const proposeTopic = (key: string, { name, place }: Topic): Line => ({
  key,
  value: name,
  guess: `from ${place}`,
});

const formatFound = (names: readonly string[]): string =>
  names.length > 0 ? ` (found: ${shortenList(names.join(', '), 8)})` : '';

export function proposeInput(flow: Flow): Line[] {
  const { model, clients, chain } = flow;
  const record = { key: 'record', value: '{"id":"{id}"}', fillIn: 'the fields of your input' };
  const readers = chain.length > 0 ? chain.slice(0, 1) : clients;
  const inputs = listTopics(readers, 'input');
  const topics = inputs.length > 0 ? inputs : listTopics(readers, 'unknown');
  const urls = clients
    .filter(({ name, isConnect }) => !isConnect && !chain.some((each) => each.name === name))
    .flatMap(listUrls);
  if (topics.length === 1 && chain.length > 0) return [proposeTopic('input', topics[0]!), record];
  if (urls.length === 1)
    return [{ key: 'input', value: urls[0]!, guess: 'this is your HTTP API', fillIn: 'the path' }, record];
  if (chain[0]?.isSource) {
    const stores = listStores(readers, model);
    const value = `${stores.length === 1 ? stores[0] : 'SERVICE'}: COMMAND`;
    return [{ key: 'input-command', value, fillIn: 'a command that inserts a row with {id}' }];
  }
  const found = formatFound([...topics.map(({ name }) => name), ...urls]);
  return [{ key: 'input', value: 'TOPIC', fillIn: `a topic or a URL${found}` }, record];
}

/** A published port can also be for metrics, a debugger or gRPC. */
function listUrls({ name, service: { ports = [], environment = {} } }: Client): string[] {
  const isNamed = (port: number, pattern: RegExp): boolean =>
    Object.entries(environment).some(
      ([key, value]) => pattern.test(key) && value?.replace(/^[\d.]*:/, '') === `${port}`,
    );
  return [...new Set(ports.map(({ target }) => target))]
    .filter((port) => httpPorts.includes(port) || isNamed(port, /^(SERVER_|API_)?PORT$|HTTP_(PORT|ADDR)/))
    .filter((port) => !isNamed(port, /METRIC|PROMETHEUS|MANAGEMENT|HEALTH|DEBUG|JMX|GRPC/))
    .map((port) => `http://${name}:${port}/PATH`);
}

/** @param users undefined for a command, whose settings are unknown */
function listStores(users: readonly Client[] | undefined, model: ComposeModel): string[] {
  const published = listPublishedPorts(model).map(({ service }) => service);
  const isUsed = (name: string, service: ComposeService): boolean =>
    users === undefined
      ? published.includes(name) && service.profiles === undefined
      : listHostNames(name, service).some((host) => users.some(({ words }) => words.has(host)));
  const used = Object.entries(model.services).filter(
    ([name, service]) => classifyService(name, model) === 'store' && isUsed(name, service),
  );
  const databases = used.filter(([, service]) => !isCache(service));
  return (databases.length > 0 ? databases : used).map(([name]) => name);
}

export function proposeResults({ model, clients, chain }: Flow): Line[] {
  const last = chain.slice(-1);
  const users = chain.length > 0 ? last : clients;
  const stores = listStores(users.length > 0 ? users : undefined, model);
  const store = stores.length === 1 ? stores[0] : undefined;
  const outputs = listTopics(last, 'output');
  const deadLetters = listTopics(chain, 'dead-letters');
  const lines: Line[] = [];
  if (store !== undefined) {
    const user = users.find((each) => listStores([each], model).includes(store));
    lines.push({ key: 'store', value: store, guess: user ? `${user.name} names it` : 'it publishes a port' });
  } else if (stores.length > 1)
    lines.push({
      key: 'store',
      value: 'SERVICE',
      fillIn: `the database of your service${formatFound(stores)}`,
    });

  if (outputs.length === 1) lines.push(proposeTopic('output', outputs[0]!));
  else if (stores.length === 0 || outputs.length > 1 || last[0]?.isSource) {
    const fillIn = `the topic of the results${formatFound(outputs.map(({ name }) => name))}, or use output-command, or remove this line`;
    lines.push({ key: 'output', value: 'TOPIC', fillIn });
  } else {
    const value = store === undefined ? 'COMMAND' : findQuery(model.services[store]!);
    lines.push({
      key: 'output-command',
      value,
      fillIn: 'print the id of each result, or use output for a topic',
    });
  }
  if (deadLetters.length === 1) lines.push(proposeTopic('dead-letters', deadLetters[0]!));
  return lines;
}

/** Proposes a query for a database. It names variables, so no login gets into the project file. */

/** @returns a command with placeholders */
function findQuery(service: ComposeService): string {
  const { environment = {}, volumes = [] } = service;
  const kind = findStoreKind(service) ?? '';
  const pass = (option: string, ...variables: string[]): string => {
    const name = variables.find((each) => environment[each]);
    return name === undefined ? '' : ` ${option}"$${name}"`;
  };
  const select = "'select COLUMN from TABLE'";
  // Scripts can create further databases.
  const hasScripts = volumes.some(({ target }) => target.includes('initdb.d'));
  const database = pass('-d ', 'POSTGRES_DB') || (hasScripts ? ' -d DATABASE' : '');
  if (/postgres|postgis|timescale|pgvector/.test(kind))
    return `psql${pass('-U ', 'POSTGRES_USER') || ' -U postgres'}${database} -Atc ${select}`;
  const program = /mysql|mariadb/.exec(kind)?.[0];
  if (program !== undefined)
    return `${program} -uroot${pass('-p', 'MYSQL_ROOT_PASSWORD', 'MARIADB_ROOT_PASSWORD')} -Ne 'select COLUMN from DATABASE.TABLE'`;
  if (kind.includes('clickhouse'))
    return `clickhouse-client${pass('-u ', 'CLICKHOUSE_USER')}${pass('--password ', 'CLICKHOUSE_PASSWORD')}${pass('-d ', 'CLICKHOUSE_DB')} -q ${select}`;
  return 'COMMAND';
}

const isCache = (service: ComposeService): boolean => /^(redis|valkey)/.test(getImageName(service));
